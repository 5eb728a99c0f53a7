#include "console/forms/form_area.h"

#include "console/style/text_style.h"

#include <QApplication>
#include <QEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

FormArea::FormArea(QWidget *parent) : QScrollArea(parent), m_column(new QVBoxLayout)
{
    setWidgetResizable(true);
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto *content = new QWidget;
    content->setProperty("role", u"scrolled"_s);
    content->setLayout(m_column);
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
    return m_column->hasHeightForWidth() ? m_column->totalHeightForWidth(width)
                                         : m_column->totalSizeHint().height();
}

QSize FormArea::sizeHint() const
{
    return m_column->totalSizeHint();
}

QSize FormArea::minimumSizeHint() const
{
    // There is no horizontal scroll bar, so the whole width of the form must fit.
    return {m_column->totalMinimumSize().width(),
            std::min(m_column->totalMinimumSize().height(), spacing::four * 4)};
}

bool FormArea::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPassedOn = QScrollArea::eventFilter(watched, event);
    if (watched == widget() && event->type() == QEvent::LayoutRequest) {
        updateGeometry();
        offerScrollBar();
    }
    return isPassedOn;
}

void FormArea::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    offerScrollBar();
    // A form that grows while it is placed keeps its old layout, although Qt has resized it.
    if (m_column->geometry() != widget()->rect())
        m_column->setGeometry(widget()->rect());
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
