// Dashboard figure as a chart, with its title and total.
#pragma once

#include "console/dashboard/dashboard_figures.h"
#include "console/widgets/icon_label.h"

#include <QFrame>
#include <QStackedWidget>

namespace sb::console {

class DayChart;
class FigureChart;

class FigureView : public QFrame
{
    Q_OBJECT

public:
    explicit FigureView(QWidget *parent = nullptr);

    void show(const DashboardFigure &figure);

    [[nodiscard]] const DashboardFigure &shown() const { return m_figure; }

private:
    DashboardFigure m_figure;
    IconLabel *m_icon;
    QLabel *m_title;
    QStackedWidget *m_stack;
    DayChart *m_curve;
    FigureChart *m_bars;
};

} // namespace sb::console
