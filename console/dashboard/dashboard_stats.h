// Figures of the dashboard, computed from an overview without side effects.
#pragma once

#include "console/style/colours.h"
#include "shared/api/overview.h"

#include <utility>
#include <vector>

#include <QString>

namespace sb::console {

/// Something that may need action, with the list that shows more.
struct DashboardTask
{
    /// Stable: tests and object names refer to it.
    QString id = {};
    /// Icon name for console/style/icon.h.
    QString icon = {};
    Tone tone = Tone::Muted;
    /// `35 of 40 agents offline`
    QString text = {};
    QString detail = {};
    /// Page and argument for Page::pageWanted.
    QString page = {};
    QString argument = {};

    bool operator==(const DashboardTask &) const = default;
};

struct DashboardFigure
{
    /// Stable: tests and object names refer to it.
    QString id = {};
    QString title = {};
    QString icon = {};
    Tone tone = Tone::Muted;
    /// A curve over days, or else a bar for each class.
    bool isByDay = false;
    /// Counts by name, in display order. Never empty.
    std::vector<std::pair<QString, int>> counts = {};

    bool operator==(const DashboardFigure &) const = default;

    [[nodiscard]] int total() const;
};

/// Most urgent first. Without `agents` in the overview, there is nothing about agents.
[[nodiscard]] std::vector<DashboardTask> tasksOf(const api::Overview &overview,
                                                 core::Timestamp now);
[[nodiscard]] std::vector<DashboardFigure> figuresOf(const api::Overview &overview);

} // namespace sb::console
