#include "console/dashboard/chart_parts.h"
#include "console/dashboard/charts.h"
#include "console/style/colours.h"
#include "console/style/text_style.h"

#include <algorithm>

#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

PaintedChart::PaintedChart(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void PaintedChart::show(const DashboardFigure &figure)
{
    m_figure = figure;
    setAccessibleName(figure.title);
    setAccessibleDescription(countTexts(figure).join(u", "_s));
    setToolTip(figure.isByDay ? countTexts(figure).join(u'\n') : QString());
    updateGeometry();
    update();
}

int PaintedChart::rowHeight() const
{
    return fontMetrics().height() + spacing::three;
}

QSize PaintedChart::sizeHint() const
{
    const int rows = static_cast<int>(m_figure.counts.size());
    return {320, m_figure.isByDay ? fontMetrics().height() * 7 : rowHeight() * rows};
}

QSize PaintedChart::minimumSizeHint() const
{
    return {m_figure.isByDay ? 240 : 280, sizeHint().height()};
}

void PaintedChart::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    if (m_figure.isByDay && !m_figure.counts.empty())
        paintCurve(painter);
    else
        paintBars(painter);
}

void PaintedChart::paintCurve(QPainter &painter) const
{
    const Colours &colours = coloursFor(palette());
    const int top = scaleHeight(m_figure);
    const int line = fontMetrics().height();
    // The names of days are centred, also those at the edges.
    const int halfName = fontMetrics().averageCharWidth() * 4;
    const int left =
        std::max(halfName, fontMetrics().horizontalAdvance(QString::number(top)) + spacing::two);
    const QRectF area = rect().marginsRemoved({left, line, halfName, line + spacing::two});
    const int last = std::max(1, static_cast<int>(m_figure.counts.size()) - 1);
    const auto pointOf = [&](qsizetype day, int count) {
        return QPointF(area.left() + area.width() * static_cast<double>(day) / last,
                       area.bottom() - area.height() * count / top);
    };
    for (const int count : {0, top / 2, top}) {
        const QPointF start = pointOf(0, count);
        painter.setPen(colours.border);
        painter.drawLine(start, pointOf(last, count));
        painter.setPen(colours.muted);
        painter.drawText(QRectF(0, start.y() - line / 2.0, left - spacing::two, line),
                         Qt::AlignRight, QString::number(count));
    }
    for (const int day : namedDays(m_figure))
        painter.drawText(QRectF(pointOf(day, 0).x(), area.bottom() + spacing::one, 0, line),
                         Qt::AlignHCenter | Qt::TextDontClip,
                         m_figure.counts[static_cast<std::size_t>(day)].first);
    QPolygonF curve;
    for (const auto &day : m_figure.counts)
        curve.append(pointOf(curve.size(), day.second));
    QColor colour = toneColour(m_figure.tone, palette());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colour, 2));
    painter.drawPolyline(curve);
    colour.setAlphaF(0.15F);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    curve << pointOf(curve.size() - 1, 0) << pointOf(0, 0);
    painter.drawPolygon(curve);
}

void PaintedChart::paintBars(QPainter &painter) const
{
    const Colours &colours = coloursFor(palette());
    const QStringList names = countTexts(m_figure);
    int left = 0;
    for (const QString &name : names)
        left = std::max(left, fontMetrics().horizontalAdvance(name) + spacing::two);
    const double unit = std::max(0, width() - left) / static_cast<double>(largestCount(m_figure));
    const double row = rowHeight();
    painter.setPen(colours.text);
    for (int at = 0; at < names.size(); ++at) {
        painter.drawText(QRectF(0, row * at, left - spacing::two, row),
                         Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip, names[at]);
        const int count = m_figure.counts[static_cast<std::size_t>(at)].second;
        painter.fillRect(QRectF(left, row * (at + 0.2), unit * count, row * 0.6), colours.accent);
    }
}

} // namespace sb::console
