// Base of dialogs that create or edit an object which several users may edit. An edit starts from
// the server's current version. On a conflict (412) the dialog shows the other user's changes and
// keeps the typed text. Only a second press of the button overwrites them.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/error_text.h"
#include "console/widgets/fact_list.h"
#include "shared/client/typed_answer.h"

namespace sb::console {

/// Returns a line for each fact that differs, e.g. `Priority: 100 → 50`.
[[nodiscard]] QStringList differencesOf(const std::vector<Fact> &before,
                                        const std::vector<Fact> &after);

/// Part that does not depend on the edited type.
class EditDialogBase : public FormDialog
{
    Q_OBJECT

public:
    /// Returns the displayed changes of another user. Empty without a conflict.
    [[nodiscard]] QString conflict() const;

protected:
    EditDialogBase(const QString &title, const QString &sendText, bool isNew, QWidget *parent);

    [[nodiscard]] bool isNew() const { return m_isNew; }

    void showConflict(const QStringList &differences);
    void hideConflict();
    /// Enables the form once its content is loaded.
    void setReady(bool isReady);
    /// Gives a field the focus, if none has it. Call it after `fill`, which may replace fields.
    void ensureFocus();

    [[nodiscard]] bool isReady() const { return m_isReady; }

Q_SIGNALS:
    /// The user discards the typed text and takes the other user's version.
    void theirsWanted();

private:
    bool m_isNew;
    bool m_isReady = false;
    Banner *m_conflict;
};

template <typename T> class EditDialog : public EditDialogBase
{
protected:
    using Versioned = client::Versioned<T>;

    EditDialog(const QString &title, const QString &sendText, bool isNew, QWidget *parent)
        : EditDialogBase(title, sendText, isNew, parent)
    {
        connect(this, &EditDialogBase::theirsWanted, this, [this] {
            fill(m_base.value);
            hideConflict();
        });
    }

    /// Fetches the current version from the server.
    virtual void fetch(QObject *context, client::PeopleCallback<Versioned> callback) = 0;
    /// Writes the value into the form.
    virtual void fill(const T &value) = 0;
    /// Returns `base` with the changes of the form. Returns nothing and shows the problem when the
    /// input is invalid.
    virtual std::optional<T> read(const T &base) = 0;
    /// Returns the value as readable facts, used to compare two versions.
    [[nodiscard]] virtual std::vector<Fact> describe(const T &value) const = 0;
    virtual void create(const T &value, QObject *context, client::PeopleCallback<void> done) = 0;
    virtual void replace(const T &value, const QByteArray &entityTag, QObject *context,
                         client::PeopleCallback<void> done) = 0;

    /// Called at the end of the constructor of each derived class.
    void begin(const T &initial)
    {
        m_base.value = initial;
        fill(initial);
        if (isNew())
            return setReady(true);
        setReady(false);
        load();
    }

    void send() override
    {
        if (!isReady())
            return load();
        const std::optional<T> value = read(m_base.value);
        if (!value)
            return;
        QObject *context = call().start();
        auto done = call().template ending<void>([this](client::ApiResult<void> answer) {
            if (answer)
                return accept();
            if (answer.error().status == 412)
                return lookAgain();
            fail(answer.error());
        });
        if (isNew())
            create(*value, context, std::move(done));
        else
            replace(*value, m_base.entityTag, context, std::move(done));
    }

private:
    void load()
    {
        QObject *context = call().start();
        fetch(context,
              call().template ending<Versioned>([this](client::ApiResult<Versioned> answer) {
                  if (!answer)
                      return fail(answer.error());
                  m_base = std::move(*answer);
                  setReady(true);
                  fill(m_base.value);
                  ensureFocus();
              }));
    }

    /// Fetches the other user's version and shows its changes. The form stays as it is.
    void lookAgain()
    {
        QObject *context = call().start();
        fetch(context,
              call().template ending<Versioned>([this](client::ApiResult<Versioned> answer) {
                  if (!answer)
                      return fail(answer.error());
                  showConflict(differencesOf(describe(m_base.value), describe(answer->value)));
                  m_base = std::move(*answer);
              }));
    }

    Versioned m_base;
};

} // namespace sb::console
