// Check boxes in one line, for any number of a few words.
#pragma once

#include <utility>
#include <vector>

#include <QCheckBox>

namespace sb::console {

class TickList : public QWidget
{
    Q_OBJECT

public:
    /// Displayed text and word. The word is also the object name of its box.
    using Choice = std::pair<QString, QString>;

    /// `tip` says what a tick causes.
    TickList(const std::vector<Choice> &choices, const QString &tip, QWidget *parent);

    void setValue(const QStringList &words);
    [[nodiscard]] QStringList value() const;

Q_SIGNALS:
    void edited();

private:
    std::vector<QCheckBox *> m_boxes;
};

} // namespace sb::console
