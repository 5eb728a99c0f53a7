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
    // Disconnect now, because the focus changes again while the base classes destroy the form.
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
    // If the form grows while it's being laid out, Qt resizes the widget but keeps the old layout
    // geometry, so we update it here.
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
    // Measure against the viewport without a scroll bar. Qt would measure next to an existing bar,
    // so text that wraps only because of the bar would keep it visible.
    const QSize room = maximumViewportSize();
    // Tolerate a few missing pixels, since the form's bottom margin is empty. At scales such as
    // 150%, X11 window managers make some windows one pixel shorter than requested.
    const bool isWhole = heightNeeded(room.width()) <= room.height() + spacing::half;
    setVerticalScrollBarPolicy(isWhole ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
}

} // namespace sb::console

#include "moc_form_area.cpp"
