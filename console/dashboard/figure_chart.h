// Paints a figure of the dashboard: a curve over days, or bars with names and numbers.
#pragma once

#include "console/dashboard/dashboard_stats.h"

#include <QWidget>

namespace sb::console {

class FigureChart final : public QWidget
{
    Q_OBJECT

public:
    explicit FigureChart(QWidget *parent);

    void show(const DashboardFigure &figure);

    [[nodiscard]] const DashboardFigure &shown() const { return m_figure; }

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void paintCurve(QPainter &painter) const;
    void paintBars(QPainter &painter) const;
    [[nodiscard]] int rowHeight() const;
    /// Returns the width of the texts to the left of the bars, with the gap after them.
    [[nodiscard]] int barNamesWidth() const;

    DashboardFigure m_figure;
};

} // namespace sb::console
