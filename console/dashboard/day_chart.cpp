#include "console/dashboard/day_chart.h"

#include "console/dashboard/chart_parts.h"
#include "console/style/text_style.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

DayChart::DayChart(QWidget *parent)
    : PlainChart(parent), m_top(new QLineSeries(this)), m_area(new QAreaSeries(m_top)),
      m_line(new QLineSeries), m_days(new QCategoryAxis), m_height(new QValueAxis)
{
    setRenderHint(QPainter::Antialiasing);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    for (QAbstractSeries *series : std::initializer_list<QAbstractSeries *>{m_area, m_line})
        chart()->addSeries(series);
    chart()->addAxis(m_days, Qt::AlignBottom);
    chart()->addAxis(m_height, Qt::AlignLeft);
    for (QAbstractAxis *axis : std::initializer_list<QAbstractAxis *>{m_days, m_height}) {
        m_area->attachAxis(axis);
        m_line->attachAxis(axis);
    }
    m_days->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
    m_days->setGridLineVisible(false);
    m_height->setTickCount(3);
    m_height->setLabelFormat(u"%d"_s);
    m_height->setLineVisible(false);
}

void DayChart::show(const DashboardFigure &figure)
{
    m_tone = figure.tone;
    QList<QPointF> points;
    for (const auto &count : figure.counts)
        points.append(QPointF(static_cast<double>(points.size()), count.second));
    m_top->replace(points);
    m_line->replace(points);
    m_height->setRange(0, scaleHeight(figure));
    nameDays(figure);
    setToolTip(countTexts(figure).join(u'\n'));
    describe(figure);
}

void DayChart::nameDays(const DashboardFigure &figure)
{
    for (const QString &label : m_days->categoriesLabels())
        m_days->remove(label);
    const int last = static_cast<int>(figure.counts.size()) - 1;
    m_days->setRange(0, std::max(1, last));
    for (const int at : namedDays(figure))
        m_days->append(figure.counts[static_cast<std::size_t>(at)].first, at);
}

void DayChart::paintAsAround()
{
    const Colours &colours = coloursFor(palette());
    const QColor colour = toneColour(m_tone, palette());
    QColor light = colour;
    light.setAlphaF(0.15F);
    // The edge of the area would also have vertical lines.
    m_area->setPen(Qt::NoPen);
    m_line->setPen(QPen(colour, 2));
    m_area->setBrush(light);
    // The name of the last day is centred below the right edge.
    chart()->setMargins({0, 0, fontMetrics().averageCharWidth() * 4, 0});
    for (QAbstractAxis *axis : std::initializer_list<QAbstractAxis *>{m_days, m_height}) {
        axis->setLabelsFont(font());
        axis->setLabelsColor(colours.muted);
        axis->setLinePenColor(colours.border);
        axis->setGridLineColor(colours.border);
    }
}

QSize DayChart::sizeHint() const
{
    return {320, fontMetrics().height() * 7};
}

QSize DayChart::minimumSizeHint() const
{
    return {240, sizeHint().height()};
}

} // namespace sb::console

#include "moc_day_chart.cpp"
