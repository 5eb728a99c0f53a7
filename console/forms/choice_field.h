// Field for one value of a long list. Typed text narrows the list. A text that fits no entry is
// marked and is no value.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include <QComboBox>
#include <QSet>
#include <QTimer>

namespace sb::console {

class ChoiceField : public QComboBox
{
    Q_OBJECT

public:
    /// Value and displayed text. Typed text may be a part of either.
    using Choice = std::pair<QString, QString>;

    /// `whenEmpty` says what an empty field means, e.g. `Anyone`.
    explicit ChoiceField(const QString &whenEmpty, QWidget *parent = nullptr);

    /// Replaces the list. The value stays, even if it is not in the list.
    void setChoices(const std::vector<Choice> &choices);
    /// Adds entries that are not in the list.
    void addChoices(const std::vector<Choice> &choices);
    /// Accepts values that are not in the list. Emits nothing.
    void setValue(const QString &value);

    /// Returns the chosen value. Also returns the only one that contains the typed text. Empty
    /// without a value.
    [[nodiscard]] QString value() const { return m_value; }

    /// Returns what is wrong with the typed text: it fits no entry or several. Empty if there is
    /// nothing wrong.
    [[nodiscard]] QString problem() const { return m_problem; }

Q_SIGNALS:
    /// Emitted after a pause in typing, and at once after a choice.
    void valueChanged();

private:
    void read();
    void fill();
    [[nodiscard]] std::optional<Choice> exactly(const QString &text) const;

    std::vector<Choice> m_choices;
    QSet<QString> m_known;
    QString m_value;
    QString m_problem;
    QTimer m_typing;
};

} // namespace sb::console
