#include "console/widgets/page_heading.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QEvent>
#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

PageHeading::PageHeading(const QString &title, QWidget *parent)
    : QWidget(parent), m_title(makeLabel(TextRole::Title, title, this)),
      m_count(makeLabel(TextRole::Muted, {}, this)), m_row(new QHBoxLayout),
      m_actions(new QHBoxLayout)
{
    m_actions->setSpacing(spacing::one);
    m_count->setObjectName(u"count"_s);
    m_row->setSpacing(spacing::one);
    m_row->addWidget(m_title);
    m_row->addWidget(m_count);
    m_row->addStretch(1);
    m_row->addLayout(m_actions);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    column->addLayout(m_row);
    // Room for a button, also on pages without one.
    QPushButton button(title, this);
    button.ensurePolished();
    m_title->setMinimumHeight(button.sizeHint().height());
}

void PageHeading::setTools(QWidget &tools)
{
    m_tools = &tools;
    m_row->insertWidget(m_row->count() - 1, m_tools);
    placeTools();
}

void PageHeading::setCount(const QString &count)
{
    m_count->setText(count);
}

void PageHeading::placeTools()
{
    if (!m_tools)
        return;
    const int needed = m_title->sizeHint().width() + m_count->sizeHint().width() +
                       m_tools->sizeHint().width() + m_actions->sizeHint().width() + spacing::four;
    const bool isBelow = needed > width();
    if (isBelow == m_areToolsBelow)
        return;
    m_areToolsBelow = isBelow;
    if (isBelow) {
        m_row->removeWidget(m_tools);
        layout()->addWidget(m_tools);
    } else {
        layout()->removeWidget(m_tools);
        m_row->insertWidget(m_row->count() - 1, m_tools);
    }
}

QSize PageHeading::minimumSizeHint() const
{
    const int first = m_title->minimumSizeHint().width() + m_count->minimumSizeHint().width() +
                      m_actions->minimumSize().width() + spacing::three;
    return {m_tools ? std::max(first, m_tools->minimumSizeHint().width()) : first,
            layout()->minimumSize().height()};
}

bool PageHeading::event(QEvent *event)
{
    const bool isHandled = QWidget::event(event);
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
        placeTools();
    return isHandled;
}

} // namespace sb::console

#include "moc_page_heading.cpp"
