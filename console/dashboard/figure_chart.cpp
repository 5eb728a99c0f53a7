#include "console/dashboard/figure_chart.h"

#include "console/style/colours.h"
#include "console/style/text_style.h"

#include <algorithm>

#include <QLocale>
#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns e.g. `18 Dec: 4` for each count.
QStringList countTexts(const DashboardFigure &figure)
{
    QStringList texts;
    for (const auto &[name, count] : figure.counts)
        texts.append(u"%1: %2"_s.arg(name, QLocale().toString(count)));
    return texts;
}

/// Returns the largest count, and at least 1.
int largestCount(const DashboardFigure &figure)
{
    int largest = 1;
    for (const auto &each : figure.counts)
        largest = std::max(largest, each.second);
    return largest;
}

/// Returns the smallest height of a scale with whole numbers in the middle and at the top.
int scaleHeight(const DashboardFigure &figure)
{
    const int largest = largestCount(figure);
    int step = 1;
    while (step * 10 < largest)
        step *= 10;
    for (const int height : {2 * step, 4 * step, 6 * step, 10 * step}) {
        if (height >= largest)
            return height;
    }
    return largest;
}

/// Returns the indexes of the days whose names stand below a curve. The last day is among them.
std::vector<int> namedDays(const DashboardFigure &figure)
{
    // More names would overlap in a narrow window.
    constexpr int maxSteps = 4;
    const int last = static_cast<int>(figure.counts.size()) - 1;
    const int step = std::max(1, (last + maxSteps - 1) / maxSteps);
    std::vector<int> days;
    for (int day = last % step; day <= last; day += step)
        days.push_back(day);
    return days;
}

} // namespace

FigureChart::FigureChart(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void FigureChart::show(const DashboardFigure &figure)
{
    m_figure = figure;
    setAccessibleName(figure.title);
    setAccessibleDescription(countTexts(figure).join(u", "_s));
    setToolTip(figure.isByDay ? countTexts(figure).join(u'\n') : QString());
    updateGeometry();
    update();
}

int FigureChart::rowHeight() const
{
    return fontMetrics().height() + spacing::three;
}

int FigureChart::barNamesWidth() const
{
    int widest = 0;
    for (const QString &name : countTexts(m_figure))
        widest = std::max(widest, fontMetrics().horizontalAdvance(name));
    return widest + spacing::two;
}

QSize FigureChart::sizeHint() const
{
    const int rows = static_cast<int>(m_figure.counts.size());
    return {320, m_figure.isByDay ? fontMetrics().height() * 7 : rowHeight() * rows};
}

QSize FigureChart::minimumSizeHint() const
{
    constexpr int minBarWidth = 80;
    return {m_figure.isByDay ? 240 : std::max(280, barNamesWidth() + minBarWidth),
            sizeHint().height()};
}

void FigureChart::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    if (m_figure.isByDay && !m_figure.counts.empty())
        paintCurve(painter);
    else
        paintBars(painter);
}

void FigureChart::paintCurve(QPainter &painter) const
{
    const Colours &colours = coloursFor(palette());
    const int top = scaleHeight(m_figure);
    const int line = fontMetrics().height();
    // The names of days are centred, also those at the edges.
    int halfName = 0;
    for (const auto &day : m_figure.counts)
        halfName =
            std::max(halfName, fontMetrics().horizontalAdvance(day.first) / 2 + spacing::half);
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

void FigureChart::paintBars(QPainter &painter) const
{
    const Colours &colours = coloursFor(palette());
    const QStringList names = countTexts(m_figure);
    const int left = barNamesWidth();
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

#include "moc_figure_chart.cpp"
