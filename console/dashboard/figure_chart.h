// Bar chart with names and numbers.
#pragma once

#include "console/dashboard/plain_chart.h"

#include <QBarCategoryAxis>
#include <QBarSet>
#include <QHorizontalBarSeries>
#include <QValueAxis>

namespace sb::console {

class FigureChart final : public PlainChart
{
    Q_OBJECT

public:
    explicit FigureChart(QWidget *parent = nullptr);

    void show(const DashboardFigure &figure);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintAsAround() override;

private:
    int m_rows = 0;
    QHorizontalBarSeries *m_bars;
    QBarCategoryAxis *m_names;
    QValueAxis *m_length;
};

} // namespace sb::console
