#include "console/widgets/reading_area.h"

#include <QEvent>
#include <QScrollBar>

namespace sb::console {

using namespace Qt::StringLiterals;

ReadingArea::ReadingArea(const QString &name, QWidget *content, QWidget *parent)
    : QScrollArea(parent)
{
    setAccessibleName(name);
    setProperty("role", u"reading"_s);
    setWidgetResizable(true);
    setFocusPolicy(Qt::NoFocus);
    content->setProperty("role", u"scrolled"_s);
    setWidget(content);
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int least, int most) {
        setFocusPolicy(most > least ? Qt::StrongFocus : Qt::NoFocus);
    });
}

int ReadingArea::heightNeeded() const
{
    const QWidget &content = *widget();
    // Labels with word wrap know their height only for a given width.
    const int width = isVisible() ? viewport()->width() : content.sizeHint().width();
    return content.hasHeightForWidth() ? content.heightForWidth(width)
                                       : content.sizeHint().height();
}

QSize ReadingArea::sizeHint() const
{
    return QSize(widget()->sizeHint().width(), heightNeeded()) +
           QSize(frameWidth(), frameWidth()) * 2;
}

void ReadingArea::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    widget()->setMinimumHeight(heightNeeded());
}

bool ReadingArea::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPassedOn = QScrollArea::eventFilter(watched, event);
    if (watched == widget() && event->type() == QEvent::LayoutRequest) {
        // Force the content to scroll. Otherwise, QScrollArea would first squeeze charts and
        // buttons.
        widget()->setMinimumHeight(heightNeeded());
        updateGeometry();
    }
    return isPassedOn;
}

} // namespace sb::console

#include "moc_reading_area.cpp"
