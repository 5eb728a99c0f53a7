// The row for all that is shown once. Its value can be copied or saved without being shown, and is
// hidden whenever the window loses the focus.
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
        /// Stands beside its title, or below it if it is long.
        Value,
        /// Is meant for somebody else, so only a menu shows or saves it.
        Link,
        /// A step of an instruction: a file with a secret in it.
        File,
        /// A step without a secret.
        Plain,
    };

    Kind kind = Kind::Value;
    /// For questions and screen readers. A file is saved under it.
    QString name = {};
    /// Without one, the name is shown.
    Sentence title = {};
    Badge badge = {};
    /// The text of a step, without the secret.
    QString cover = {};
    /// A copy stays on the clipboard for at least this time.
    std::chrono::milliseconds copyTime = {};
    /// Another row contains this value, so closing asks only about that row.
    bool isExcerpt = false;

    [[nodiscard]] bool isStep() const { return kind == Kind::File || kind == Kind::Plain; }
};

class SecretReveal : public QFrame, public SecretHolder
{
    Q_OBJECT

public:
    enum class Use { Show, Save, Copy };

    explicit SecretReveal(OnceItem item, QWidget *parent = nullptr);

    /// The value stays hidden, unless the user has asked to see it.
    void setValue(core::SecretBytes value);
    /// A value that is still on the server is fetched first.
    void use(Use wanted);
    /// A value that is on its way is no longer used like this.
    void cancel(Use unwanted);
    void conceal();
    /// A copy on the clipboard keeps its time.
    void wipe();
    void forget() override;
    /// Shows a short label, such as “copied”, for why the value is no longer needed here.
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
    /// The value or a note stands below the row.
    void roomWanted();

protected:
    /// `state` stands in place of a value that the row does not have.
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
    /// What happens to the value when it arrives.
    std::optional<Use> m_pendingUse;
    bool m_hasValue = false;
    bool m_canFetch = false;
};

} // namespace sb::console
