// Check boxes, three to a row, for choosing any number of values from a short list.
#pragma once

#include <utility>
#include <vector>

#include <QCheckBox>

namespace sb::console {

class TickList : public QWidget
{
    Q_OBJECT

public:
    /// A label and its value. The value is also the check box's object name.
    using Choice = std::pair<QString, QString>;

    /// `tip` describes what checking a box does.
    TickList(const std::vector<Choice> &choices, const QString &tip, QWidget *parent);

    void setValue(const QStringList &words);
    [[nodiscard]] QStringList value() const;

Q_SIGNALS:
    void edited();

private:
    std::vector<QCheckBox *> m_boxes;
};

} // namespace sb::console
