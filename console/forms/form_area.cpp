#include "console/forms/form_area.h"

#include "console/style/text_style.h"

#include <QApplication>
#include <QEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

FormArea::FormArea(QWidget *parent)
    : QScrollArea(parent), m_whole(new QVBoxLayout), m_column(new QVBoxLayout)
{
    setWidgetResizable(true);
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto *content = new QWidget;
    content->setProperty("role", u"scrolled"_s);
    m_column->setSpacing(spacing::one);
    m_whole->setContentsMargins(0, 0, 0, 0);
    m_whole->addLayout(m_column);
    m_whole->addStretch(1);
    content->setLayout(m_whole);
    setWidget(content);
    connect(qApp, &QApplication::focusChanged, this,
            [this](QWidget *, QWidget *focused) { follow(focused); });
}

FormArea::~FormArea()
{
    // The focus changes again while the base classes remove the form.
    disconnect(qApp, nullptr, this, nullptr);
}

void FormArea::follow(QWidget *focused)
{
    if (focused && widget()->isAncestorOf(focused))
        ensureWidgetVisible(focused, 0, spacing::three);
}

int FormArea::heightNeeded(int width) const
{
    return m_whole->hasHeightForWidth() ? m_whole->totalHeightForWidth(width)
                                        : m_whole->totalSizeHint().height();
}

QSize FormArea::sizeHint() const
{
    return m_whole->totalSizeHint();
}

QSize FormArea::minimumSizeHint() const
{
    // There is no horizontal scroll bar, so the whole width of the form must fit.
    return {m_whole->totalMinimumSize().width(),
            std::min(m_whole->totalMinimumSize().height(), spacing::four * 4)};
}

bool FormArea::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPassedOn = QScrollArea::eventFilter(watched, event);
    if (watched == widget() && event->type() == QEvent::LayoutRequest) {
        shareFreeRoom();
        updateGeometry();
        offerScrollBar();
    }
    return isPassedOn;
}

void FormArea::resizeEvent(QResizeEvent *event)
{
    shareFreeRoom();
    QScrollArea::resizeEvent(event);
    offerScrollBar();
    // A form that grows while it is placed keeps its old layout, although Qt has resized it.
    if (m_whole->geometry() != widget()->rect())
        m_whole->setGeometry(widget()->rect());
}

void FormArea::shareFreeRoom()
{
    bool stretches = false;
    for (int at = 0; at < m_column->count(); ++at) {
        QLayoutItem &item = *m_column->itemAt(at);
        stretches =
            stretches || (m_column->stretch(at) > 0 && (item.spacerItem() || !item.isEmpty()));
    }
    m_whole->setStretch(0, stretches ? 1 : 0);
    m_whole->setStretch(1, stretches ? 0 : 1);
}

void FormArea::offerScrollBar()
{
    // Qt measures the form beside a scroll bar that is already there. A text that wraps only
    // because of that bar would keep it.
    const QSize room = maximumViewportSize();
    // A few pixels may be missing, because the lower margin of the form is empty. At a scale such
    // as 150 %, window managers on X11 make some windows one pixel lower than wanted.
    const bool isWhole = heightNeeded(room.width()) <= room.height() + spacing::half;
    setVerticalScrollBarPolicy(isWhole ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
}

} // namespace sb::console

#include "moc_form_area.cpp"
