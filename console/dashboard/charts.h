// DayChart and FigureChart of this system. The build for Windows has no Qt Charts, and paints them.
#pragma once

#include <QtGlobal>

#ifndef Q_OS_WIN
#include "console/dashboard/day_chart.h"
#include "console/dashboard/figure_chart.h"
#else
#include "console/dashboard/dashboard_figures.h"

#include <QWidget>

namespace sb::console {

class PaintedChart : public QWidget
{
public:
    explicit PaintedChart(QWidget *parent);

    void show(const DashboardFigure &figure);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void paintCurve(QPainter &painter) const;
    void paintBars(QPainter &painter) const;
    [[nodiscard]] int rowHeight() const;

    DashboardFigure m_figure;
};

class DayChart final : public PaintedChart
{
    using PaintedChart::PaintedChart;
};

class FigureChart final : public PaintedChart
{
    using PaintedChart::PaintedChart;
};

} // namespace sb::console
#endif
