// Dashboard figure as a chart, with its title and total.
#pragma once

#include "console/dashboard/figure_chart.h"
#include "console/widgets/icon_label.h"

#include <QFrame>

namespace sb::console {

class FigureView : public QFrame
{
    Q_OBJECT

public:
    explicit FigureView(QWidget *parent = nullptr);

    void show(const DashboardFigure &figure);

    [[nodiscard]] const DashboardFigure &shown() const { return m_chart->shown(); }

private:
    IconLabel *m_icon;
    QLabel *m_title;
    FigureChart *m_chart;
};

} // namespace sb::console
