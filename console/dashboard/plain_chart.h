// Base of the charts: no frame, no legend, and the colours and the font of the surrounding widgets.
#pragma once

#include "console/dashboard/dashboard_figures.h"

#include <QChartView>

namespace sb::console {

class PlainChart : public QChartView
{
    Q_OBJECT

protected:
    explicit PlainChart(QWidget *parent);

    /// Tells screen readers what the chart shows, and paints it again.
    void describe(const DashboardFigure &figure);
    /// Applies the colours and the font of the surrounding widgets.
    virtual void paintAsAround() = 0;

    void changeEvent(QEvent *event) override;

private:
    void repaintAll();
};

} // namespace sb::console
