#include "console/forms/tick_list.h"

#include "console/style/text_style.h"

#include <QGridLayout>
#include <QLineEdit>

namespace sb::console {

TickList::TickList(const std::vector<Choice> &choices, const QString &tip, QWidget *parent)
    : QWidget(parent)
{
    constexpr int columns = 3;
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(spacing::two);
    for (const auto &[text, word] : choices) {
        auto *box = new QCheckBox(text, this);
        box->setObjectName(word);
        box->setAccessibleName(text);
        box->setToolTip(tip);
        connect(box, &QCheckBox::toggled, this, &TickList::edited);
        grid->addWidget(box, grid->count() / columns, grid->count() % columns);
        m_boxes.push_back(box);
    }
    grid->setColumnStretch(columns, 1);
    setFocusProxy(m_boxes.front());
    // Match the height of a line edit, because the row's label is centred as if it were next to
    // one.
    QLineEdit line(this);
    line.ensurePolished();
    setMinimumHeight(line.sizeHint().height());
}

void TickList::setValue(const QStringList &words)
{
    for (QCheckBox *box : m_boxes)
        box->setChecked(words.contains(box->objectName()));
}

QStringList TickList::value() const
{
    QStringList words;
    for (const QCheckBox *box : m_boxes) {
        if (box->isChecked())
            words.append(box->objectName());
    }
    return words;
}

} // namespace sb::console

#include "moc_tick_list.cpp"
