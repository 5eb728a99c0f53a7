#include "console/dashboard/task_card.h"

#include "console/style/text_style.h"

#include <QGridLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

TaskCard::TaskCard(QWidget *parent)
    : QPushButton(parent), m_icon(new IconLabel(24, this)),
      m_text(makeLabel(TextRole::Heading, {}, this)), m_detail(makeLabel(TextRole::Muted, {}, this))
{
    setProperty("role", u"card"_s);
    setAutoDefault(false);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(spacing::two, spacing::two, spacing::two, spacing::two);
    grid->setHorizontalSpacing(spacing::two);
    grid->setVerticalSpacing(spacing::half);
    grid->addWidget(m_icon, 0, 0, 2, 1, Qt::AlignTop);
    grid->addWidget(m_text, 0, 1);
    grid->addWidget(m_detail, 1, 1);
    grid->setColumnStretch(1, 1);
    // The whole card reacts to the mouse.
    for (QLabel *label : std::initializer_list<QLabel *>{m_icon, m_text, m_detail})
        label->setAttribute(Qt::WA_TransparentForMouseEvents);
}

void TaskCard::show(const DashboardTask &task)
{
    m_task = task;
    m_text->setText(task.text);
    m_detail->setText(task.detail);
    setAccessibleName(task.text);
    setAccessibleDescription(task.detail);
    m_icon->showIcon(task.icon, task.tone);
    updateGeometry();
}

QSize TaskCard::sizeHint() const
{
    return layout()->sizeHint();
}

} // namespace sb::console

#include "moc_task_card.cpp"
