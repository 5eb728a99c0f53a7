// Texts and scales of the charts.
#pragma once

#include "console/dashboard/dashboard_figures.h"

namespace sb::console {

/// Returns e.g. `18 Dec: 4` for each count.
[[nodiscard]] QStringList countTexts(const DashboardFigure &figure);
/// Returns the largest count, and at least 1.
[[nodiscard]] int largestCount(const DashboardFigure &figure);
/// Returns the smallest height of a scale with whole numbers in the middle and at the top.
[[nodiscard]] int scaleHeight(const DashboardFigure &figure);
/// Returns the indexes of the days whose names stand below a curve. The last day is among them.
[[nodiscard]] std::vector<int> namedDays(const DashboardFigure &figure);

} // namespace sb::console
