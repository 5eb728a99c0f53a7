#include "console/widgets/fact_area.h"

#include <algorithm>

#include <QEvent>
#include <QScrollBar>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxLines = 25;

} // namespace

LimitedArea::LimitedArea(const QString &accessibleName, QWidget *content, QWidget *parent)
    : QScrollArea(parent)
{
    setAccessibleName(accessibleName);
    setWidgetResizable(true);
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);
    content->setProperty("role", u"scrolled"_s);
    setWidget(content);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    // The Tab key stops here only if there is something to scroll.
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int least, int most) {
        setFocusPolicy(most > least ? Qt::StrongFocus : Qt::NoFocus);
    });
}

int LimitedArea::heightForWidth(int width) const
{
    return std::min(widget()->heightForWidth(width), fontMetrics().height() * maxLines);
}

QSize LimitedArea::sizeHint() const
{
    const int width = widget()->sizeHint().width();
    return {width, heightForWidth(width)};
}

QSize LimitedArea::minimumSizeHint() const
{
    return {widget()->minimumSizeHint().width(), fontMetrics().height()};
}

bool LimitedArea::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPassedOn = QScrollArea::eventFilter(watched, event);
    if (watched == widget() && event->type() == QEvent::LayoutRequest)
        updateGeometry();
    return isPassedOn;
}

} // namespace sb::console

#include "moc_fact_area.cpp"
