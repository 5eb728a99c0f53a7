#include "console/dashboard/chart_parts.h"

#include <algorithm>

#include <QLocale>

namespace sb::console {

using namespace Qt::StringLiterals;

QStringList countTexts(const DashboardFigure &figure)
{
    QStringList texts;
    for (const auto &[name, count] : figure.counts)
        texts.append(u"%1: %2"_s.arg(name, QLocale().toString(count)));
    return texts;
}

int largestCount(const DashboardFigure &figure)
{
    int most = 1;
    for (const auto &each : figure.counts)
        most = std::max(most, each.second);
    return most;
}

int scaleHeight(const DashboardFigure &figure)
{
    const int most = largestCount(figure);
    int step = 1;
    while (step * 10 < most)
        step *= 10;
    for (const int height : {2 * step, 4 * step, 6 * step, 10 * step}) {
        if (height >= most)
            return height;
    }
    return most;
}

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

} // namespace sb::console
