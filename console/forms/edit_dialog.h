// Base of dialogs that create or edit an object which several users may edit. An edit starts from
// the server's current version. On a conflict (412) the dialog shows the other user's changes and
// keeps the typed text. Only a second press of the button overwrites them.
#pragma once

#include "console/forms/bound_fields.h"
#include "console/forms/form_dialog.h"
#include "console/session/error_text.h"
#include "console/widgets/fact_list.h"
#include "shared/client/typed_response.h"

#include <any>

namespace sb::console {

/// A fact that has changed. Each string is a single line that is safe to display.
struct Difference
{
    QString name = {};
    QString before = {};
    QString after = {};
};

[[nodiscard]] std::vector<Difference> differencesOf(const std::vector<Fact> &before,
                                                    const std::vector<Fact> &after);

/// A warning that saving the object wouldn't have the effect that its form promises.
template <typename T> struct Doubt
{
    /// Empty if there is no doubt.
    QString text = {};
    /// Text of a button that applies `remedy` to the form.
    QString action = {};
    std::function<void(T &)> remedy{};
};

template <typename T>
using DoubtCall = std::function<void(const T &, QObject *, client::ResponseCallback<Doubt<T>>)>;

/// The part of RecordForm that does not depend on the type of the object, which is a std::any here.
class EditDialogBase : public FormDialog
{
    Q_OBJECT

public:
    /// Returns the banner text that lists another user's changes, or an empty string if there is no
    /// conflict.
    [[nodiscard]] QString conflict() const;

protected:
    struct Version
    {
        QByteArray entityTag = {};
        std::any object = {};
    };

    using IsEqual = bool (*)(const std::any &, const std::any &);

    EditDialogBase(const QString &title, const QString &sendText, bool isNew, QWidget *parent);

    /// Called once, after the fields are added.
    void begin(BoundFields &fields, const std::any &object);
    void setDoubtCall(DoubtCall<std::any> doubt, IsEqual isEqual);
    void send() override;

    /// Fetches the current version from the server.
    virtual void fetch(QObject *context, const client::ResponseCallback<Version> &done) = 0;
    virtual void create(const std::any &object, QObject *context,
                        const client::ResponseCallback<void> &done) = 0;
    virtual void replace(const std::any &object, const QByteArray &entityTag, QObject *context,
                         const client::ResponseCallback<void> &done) = 0;

private:
    void load();
    /// Enables or disables the fields. They stay disabled until the form's content has loaded.
    void setReady(bool isReady);
    void saveUnlessDoubted();
    void applyRemedy();
    void save();
    /// Fetches the other user's version and shows their changes, without touching the form's
    /// fields.
    void refetch();
    void showConflict(const std::vector<Difference> &differences);
    void takeTheirVersion();

    BoundFields *m_bound = nullptr;
    /// The version that the user's changes apply to.
    Version m_base;
    bool m_isNew;
    bool m_isReady = false;
    Banner *m_conflict;
    DoubtCall<std::any> m_doubt;
    IsEqual m_isEqual = nullptr;
    Banner *m_doubtBanner = nullptr;
    /// The form's content when the user was last warned.
    std::any m_doubted;
    std::function<void(std::any &)> m_remedy;
};

} // namespace sb::console
