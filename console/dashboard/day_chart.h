// Curve of a number over days, in the colour of its state.
#pragma once

#include "console/dashboard/plain_chart.h"

#include <QAreaSeries>
#include <QCategoryAxis>
#include <QLineSeries>
#include <QValueAxis>

namespace sb::console {

class DayChart final : public PlainChart
{
    Q_OBJECT

public:
    explicit DayChart(QWidget *parent = nullptr);

    /// The figure must have the same number of days each time.
    void show(const DashboardFigure &figure);

    [[nodiscard]] QSize sizeHint() const override;

    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintAsAround() override;

private:
    void nameDays(const DashboardFigure &figure);

    Tone m_tone = Tone::Info;
    QLineSeries *m_top;
    QAreaSeries *m_area;
    QLineSeries *m_line;
    QCategoryAxis *m_days;
    QValueAxis *m_height;
};

} // namespace sb::console
