// Statistics about agents, and about the requests that a user may see.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

/// Requests that wait for a decision.
struct PendingStats
{
    int count = 0;
    /// When the oldest one was submitted. Absent if there is none.
    std::optional<core::Timestamp> oldestAt = {};

    bool operator==(const PendingStats &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("count", &PendingStats::count).readable(),
                         field("oldest_at", &PendingStats::oldestAt).readableIfSet()};
    }
};

/// Number of requests that were submitted on one day, by their current status.
struct DayStats
{
    /// `2026-05-30`
    QString day = {};
    int pending = 0;
    int approved = 0;
    int executed = 0;
    int failed = 0;
    int rejected = 0;
    int expired = 0;
    int cancelled = 0;

    bool operator==(const DayStats &) const = default;

    [[nodiscard]] int &operator[](RequestStatus status)
    {
        switch (status) {
        case RequestStatus::Pending:
            return pending;
        case RequestStatus::Approved:
            return approved;
        case RequestStatus::Rejected:
            return rejected;
        case RequestStatus::Cancelled:
            return cancelled;
        case RequestStatus::Executed:
            return executed;
        case RequestStatus::Failed:
            return failed;
        case RequestStatus::Expired:
            break;
        }
        return expired;
    }

    static constexpr auto fields()
    {
        using D = DayStats;
        return FieldList{field("day", &D::day).readable(),
                         field("pending", &D::pending).readable(),
                         field("approved", &D::approved).readable(),
                         field("executed", &D::executed).readable(),
                         field("failed", &D::failed).readable(),
                         field("rejected", &D::rejected).readable(),
                         field("expired", &D::expired).readable(),
                         field("cancelled", &D::cancelled).readable()};
    }
};

/// One bucket of a histogram of how long requests took.
struct DurationStats
{
    /// The exclusive upper limit. The lower limit is the previous bucket's upper limit. Unset for
    /// the last bucket.
    std::optional<int> belowSeconds = {};
    int count = 0;

    bool operator==(const DurationStats &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("count", &DurationStats::count).readable(),
                         field("below_seconds", &DurationStats::belowSeconds).readableIfSet()};
    }
};

/// Number of agents by status.
struct AgentStats
{
    /// Agents that are online.
    int active = 0;
    int stale = 0;
    int revoked = 0;
    /// New agents that have never connected and aren't stale yet.
    int neverConnected = 0;

    bool operator==(const AgentStats &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("active", &AgentStats::active).readable(),
                         field("stale", &AgentStats::stale).readable(),
                         field("revoked", &AgentStats::revoked).readable(),
                         field("never_connected", &AgentStats::neverConnected).readable()};
    }
};

struct Overview
{
    PendingStats pending = {};
    /// Oldest first. The last one is today.
    std::vector<DayStats> days = {};
    /// How long the requests from `days` took, from submission until they were executed, failed or
    /// were rejected. Shortest first.
    std::vector<DurationStats> durations = {};
    /// Absent for callers who may not list agents.
    std::optional<AgentStats> agents = {};

    bool operator==(const Overview &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("pending", &Overview::pending).readable(),
                         field("days", &Overview::days).readable(),
                         field("durations", &Overview::durations).readable(),
                         field("agents", &Overview::agents).readableIfSet()};
    }
};

} // namespace sb::api
