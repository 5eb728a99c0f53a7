#include "console/widgets/empty_state.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int iconSize = 40;

} // namespace

EmptyState::EmptyState(QWidget *parent)
    : QWidget(parent), m_icon(new IconLabel(iconSize, this)),
      m_title(makeLabel(TextRole::Heading, {}, this)),
      m_detail(makeLabel(TextRole::Muted, {}, this)), m_action(new QPushButton(this))
{
    m_detail->setWordWrap(true);
    m_detail->setAlignment(Qt::AlignHCenter);
    // Keep the minimum small, because two lists may be side by side in a small window.
    m_detail->setMinimumWidth(fontMetrics().averageCharWidth() * 36);
    m_detail->setMaximumWidth(fontMetrics().averageCharWidth() * 72);
    m_title->setWordWrap(true);
    m_title->setAlignment(Qt::AlignHCenter);
    m_icon->setAlignment(Qt::AlignHCenter);
    m_action->setObjectName(u"emptyStateAction"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(spacing::one);
    layout->addStretch(2);
    layout->addWidget(m_icon, 0, Qt::AlignHCenter);
    layout->addSpacing(spacing::half);
    // Don't centre the wrapping labels with a layout alignment, which would only give them the
    // height of one line.
    layout->addWidget(m_title);
    auto *middle = new QHBoxLayout;
    middle->addStretch(1);
    middle->addWidget(m_detail, 100);
    middle->addStretch(1);
    layout->addLayout(middle);
    layout->addSpacing(spacing::one);
    layout->addWidget(m_action, 0, Qt::AlignHCenter);
    layout->addStretch(3);
    connect(m_action, &QPushButton::clicked, this, &EmptyState::actionTriggered);
}

void EmptyState::setText(const EmptyStateText &text)
{
    m_hasIcon = !text.icon.isEmpty();
    m_icon->showIcon(text.icon, Tone::Muted);
    m_title->setText(text.title);
    m_detail->setText(text.detail);
    m_action->setText(text.action);
    m_action->setAccessibleDescription(text.title + u". "_s + text.detail);
    m_action->setVisible(!text.action.isEmpty());
    placeIcon();
}

QSize EmptyState::minimumSizeHint() const
{
    QSize least = QWidget::minimumSizeHint();
    if (!m_icon->isHidden())
        least.rheight() -= iconSize + spacing::one;
    return least;
}

void EmptyState::placeIcon()
{
    const bool hasRoom = height() >= minimumSizeHint().height() + iconSize + spacing::one;
    m_icon->setVisible(m_hasIcon && hasRoom);
}

void EmptyState::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    placeIcon();
}

} // namespace sb::console

#include "moc_empty_state.cpp"
