// The row for anything that is shown only once. Its value can be copied or saved without being
// displayed, and is hidden whenever the window loses the focus.
#pragma once

#include "console/parts/action.h"
#include "console/parts/chip.h"
#include "console/widgets/secret_holder.h"
#include "console/widgets/secret_lines.h"

#include <chrono>

#include <QBoxLayout>

namespace sb::console {

struct OnceItem
{
    enum class Kind {
        /// A value shown next to its title, or below it if it's long.
        Value,
        /// A link intended for someone else, so showing and saving it are only in the context menu.
        Link,
        /// A step in a set of instructions: a file that contains a secret.
        File,
        /// A step without a secret.
        Plain,
    };

    Kind kind = Kind::Value;
    /// Used in confirmations, by screen readers, and as the suggested file name.
    QString name = {};
    /// Defaults to `name`.
    Sentence title = {};
    Badge badge = {};
    /// The step's text without the secret, shown while the secret is hidden.
    QString cover = {};
    /// The minimum time for which a copied value stays on the clipboard.
    std::chrono::milliseconds copyTime = {};
    /// Set if another row also contains this value. The warning about losing values on closing then
    /// only mentions that other row.
    bool isExcerpt = false;

    [[nodiscard]] bool isStep() const { return kind == Kind::File || kind == Kind::Plain; }
};

class SecretReveal : public QFrame, public SecretHolder
{
    Q_OBJECT

public:
    enum class Use { Show, Save, Copy };

    explicit SecretReveal(OnceItem item, QWidget *parent = nullptr);

    /// Sets the value. It stays hidden, unless the user has already asked to see it.
    void setValue(core::SecretBytes value);
    /// Shows, saves or copies the value. If it's still on the server, it's fetched first.
    void use(Use wanted);
    /// Cancels a pending show, save or copy of the kind `unwanted` that is still waiting for the
    /// value to arrive.
    void cancel(Use unwanted);
    void conceal();
    /// Erases the value. A copy on the clipboard stays there until its time is up.
    void wipe();
    void forget() override;
    /// Marks the value as safely stored elsewhere, with a short label such as “copied”.
    void markAsKept(const QString &label);

    [[nodiscard]] const OnceItem &item() const { return m_item; }

    [[nodiscard]] SecretLines &lines() { return *m_lines; }

    [[nodiscard]] bool hasValue() const { return m_hasValue; }

    /// True when the value would be lost: it was neither copied nor saved.
    [[nodiscard]] bool isUntouched() const;

Q_SIGNALS:
    /// The console was locked while the row had a value.
    void forgotten();
    void kept();
    void valueWanted();
    void copyWanted();
    /// Emitted when the row grows to show the value or a note below its title.
    void roomWanted();

protected:
    /// Sets the text shown while the row has no value, and whether the value can be fetched.
    void setAbsence(const QString &state, bool canFetch);
    bool event(QEvent *event) override;

private:
    void makeButtons();
    void arrange();
    void copy();
    void save();
    void setNote(const QString &text);
    void showState();
    void placeValue();

    OnceItem m_item;
    QHBoxLayout *m_beside;
    QVBoxLayout *m_below;
    SecretLines *m_lines;
    QLabel *m_absence;
    ChipLabel *m_kept;
    ActionButton *m_toggle;
    ActionButton *m_save;
    ActionButton *m_copy;
    QLabel *m_note;
    /// What to do with the value when it arrives.
    std::optional<Use> m_pendingUse;
    bool m_hasValue = false;
    bool m_canFetch = false;
};

} // namespace sb::console
