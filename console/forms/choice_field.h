// A field for picking one value from a long list. Typing filters the list. Text that matches no
// entry is marked as an error and yields no value.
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
    /// A value and its label. Typed text can match part of either.
    using Choice = std::pair<QString, QString>;

    /// `whenEmpty` describes what an empty field means, e.g. `Anyone`.
    explicit ChoiceField(const QString &whenEmpty, QWidget *parent = nullptr);

    /// Replaces the list, but keeps the current value even if it isn't in the new list.
    void setChoices(const std::vector<Choice> &choices);
    /// Adds the entries that aren't in the list yet.
    void addChoices(const std::vector<Choice> &choices);
    /// Sets the value, even if it isn't in the list. Emits no signal.
    void setValue(const QString &value);

    /// Returns the selected value, or the value of the only entry that contains the typed text.
    /// Otherwise, returns an empty string.
    [[nodiscard]] QString value() const { return m_value; }

    /// Returns an error message if the typed text matches no entry or several, and an empty string
    /// otherwise.
    [[nodiscard]] QString problem() const { return m_problem; }

Q_SIGNALS:
    /// Emitted after a pause in typing, or immediately when an entry is selected.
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
