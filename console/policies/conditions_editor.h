// Editor for where a rule applies. It has one line for each condition, such as “Project is shop”.
#pragma once

#include "console/session/name_directory.h"

#include <list>

#include <QComboBox>
#include <QLabel>
#include <QPushButton>

namespace sb::console {

class ConditionsEditor final : public QWidget
{
    Q_OBJECT

public:
    /// `names` must outlive the editor.
    ConditionsEditor(NameDirectory &names, QWidget *parent);

    /// Returns the link that adds a line. The form adds it to its own layout.
    [[nodiscard]] QPushButton *adder() const { return m_add; }

    /// Adds a line without a value, and gives it the focus.
    void addCondition();
    void setValue(const api::Selector &selector);
    [[nodiscard]] api::Selector value() const;
    /// Returns an error message if a line is invalid. A line without a value is an error, because
    /// the rule would apply more widely than it appears to.
    [[nodiscard]] QString problem() const;

Q_SIGNALS:
    void edited();

private:
    struct Line
    {
        QString key = {};
        QWidget *widget = nullptr;
        QComboBox *keys = nullptr;
        QLabel *verb = nullptr;
        QComboBox *value = nullptr;
    };

    void addLine(const QString &key, const QString &value);
    void removeLine(const Line &line);
    void showKey(const Line &line, const QString &value);
    void offerValues(const Line &line, const QString &value);
    /// Returns the condition keys that no line uses yet, plus `own`, the key of the line that is
    /// asking.
    [[nodiscard]] QStringList freeKeys(const QString &own = {}) const;
    void followLines();

    NameDirectory &m_names;
    QPushButton *m_add;
    QLabel *m_everywhere;
    std::list<Line> m_lines;
};

} // namespace sb::console
