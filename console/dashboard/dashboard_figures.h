// Figures of the dashboard, computed from an overview without side effects.
#pragma once

#include "console/style/colours.h"
#include "shared/api/access_request.h"
#include "shared/api/agent.h"
#include "shared/api/overview.h"

#include <utility>
#include <vector>

#include <QString>
#include <QTimeZone>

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

/// Lists from a server without an overview. They may be incomplete.
struct OverviewLists
{
    std::vector<api::AccessRequest> pending = {};
    /// All requests since the first day.
    std::vector<api::AccessRequest> recent = {};
    /// Absent for users who may not list agents.
    std::optional<std::vector<api::Agent>> agents = {};
};

/// Counts the lists as the server would, for the last `days` days of the zone.
[[nodiscard]] api::Overview overviewFrom(const OverviewLists &lists, int days,
                                         const QTimeZone &zone, core::Timestamp now);

} // namespace sb::console
