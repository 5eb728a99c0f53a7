#include "console/dashboard/plain_chart.h"

#include "console/dashboard/chart_parts.h"
#include "console/style/colours.h"

#include <QEvent>
#include <QGraphicsLayout>
#include <QLegend>

namespace sb::console {

using namespace Qt::StringLiterals;

PlainChart::PlainChart(QWidget *parent) : QChartView(parent)
{
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setInteractive(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    chart()->legend()->hide();
    chart()->setBackgroundVisible(false);
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
}

void PlainChart::describe(const DashboardFigure &figure)
{
    setAccessibleName(figure.title);
    setAccessibleDescription(countTexts(figure).join(u", "_s));
    repaintAll();
}

void PlainChart::repaintAll()
{
    setBackgroundBrush(coloursFor(palette()).window);
    paintAsAround();
    // The font decides the height.
    updateGeometry();
}

void PlainChart::changeEvent(QEvent *event)
{
    QChartView::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        repaintAll();
}

} // namespace sb::console

#include "moc_plain_chart.cpp"
