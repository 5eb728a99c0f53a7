#include "console/dashboard/figure_chart.h"

#include "console/dashboard/chart_parts.h"
#include "console/style/colours.h"
#include "console/style/text_style.h"

#include <algorithm>

namespace sb::console {

FigureChart::FigureChart(QWidget *parent)
    : PlainChart(parent), m_bars(new QHorizontalBarSeries), m_names(new QBarCategoryAxis),
      m_length(new QValueAxis)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    m_bars->setBarWidth(0.6);
    chart()->addSeries(m_bars);
    chart()->addAxis(m_names, Qt::AlignLeft);
    chart()->addAxis(m_length, Qt::AlignBottom);
    m_bars->attachAxis(m_names);
    m_bars->attachAxis(m_length);
    m_names->setGridLineVisible(false);
    m_names->setLineVisible(false);
    m_length->setVisible(false);
}

void FigureChart::show(const DashboardFigure &figure)
{
    auto *counts = new QBarSet(figure.title);
    // Qt draws no value label for an empty bar, so the number is part of the name.
    QStringList names = countTexts(figure);
    // The axis starts at the bottom.
    std::reverse(names.begin(), names.end());
    for (auto bar = figure.counts.rbegin(); bar != figure.counts.rend(); ++bar)
        counts->append(bar->second);
    m_rows = static_cast<int>(names.size());
    m_bars->clear();
    m_bars->append(counts);
    m_names->setCategories(names);
    m_length->setRange(0, largestCount(figure));
    describe(figure);
}

void FigureChart::paintAsAround()
{
    const Colours &colours = coloursFor(palette());
    m_names->setLabelsFont(font());
    m_names->setLabelsColor(colours.text);
    for (QBarSet *counts : m_bars->barSets()) {
        counts->setBrush(colours.accent);
        counts->setPen(Qt::NoPen);
    }
    setMaximumHeight(sizeHint().height());
}

QSize FigureChart::sizeHint() const
{
    // With less height, the axis cuts off its labels.
    const int row = fontMetrics().height() + spacing::three;
    return {320, row * std::max(1, m_rows) + spacing::two};
}

QSize FigureChart::minimumSizeHint() const
{
    return {280, sizeHint().height()};
}

} // namespace sb::console

#include "moc_figure_chart.cpp"
