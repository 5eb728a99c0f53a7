// Decides whether a patch has reached an application. An application may have been healthy and
// synced before the patch. So `applied` also needs evidence from after the patch.
#pragma once

#include "shared/api/gitops.h"
#include "shared/core/timestamp.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QString>

namespace sb::domain {

struct RolloutResource
{
    QString kind = {};
    QString name = {};
    QString resourceNamespace = {};
    /// Empty if ArgoCD reports none.
    QString health = {};
    QString message = {};
    std::optional<core::Timestamp> createdAt = {};

    bool operator==(const RolloutResource &) const = default;
};

/// The state of an application in one poll.
struct RolloutState
{
    QString healthStatus = {};
    QString healthMessage = {};
    QString syncStatus = {};
    QString syncRevision = {};
    QString operationPhase = {};
    std::optional<core::Timestamp> operationFinishedAt = {};
    std::vector<RolloutResource> resources = {};

    bool operator==(const RolloutState &) const = default;
};

/// The results of earlier polls that a verdict depends on.
struct RolloutProgress
{
    /// The revision in the first poll. Empty before it.
    QString baselineRevision = {};
    /// A later poll returned another revision.
    bool movedOn = false;
    /// Consecutive settled polls since the soak time ended.
    int stablePolls = 0;

    bool operator==(const RolloutProgress &) const = default;
};

enum class RolloutVerdict { Waiting, Applied, Failed };

struct RolloutJudgement
{
    RolloutVerdict verdict = RolloutVerdict::Waiting;
    /// The reason for the verdict Applied.
    std::optional<api::RolloutEvidence> evidence = {};
    RolloutProgress progress = {};

    bool operator==(const RolloutJudgement &) const = default;
};

/// Judges a poll made at `now`, for a patch executed at `executedAt`.
/// Applied: healthy, synced, no operation in progress, and there is evidence.
/// Failed: an operation that ended after the patch, or has no end time, did not succeed.
/// A revision that changed and then changed back means that the patch was reverted. Nothing seen in
/// between is evidence.
/// `soak` is the time that ArgoCD and the cluster may need to notice the patch. Three settled polls
/// after it count as evidence. Without `soak` they never do.
RolloutJudgement judgeRollout(const RolloutState &state, const RolloutProgress &before,
                              core::Timestamp executedAt, core::Timestamp now,
                              std::optional<std::chrono::seconds> soak);

/// Resets the number of consecutive stable polls after a poll that returned no state.
RolloutProgress afterFailedPoll(const RolloutProgress &before);

api::PollingState stateAfter(RolloutVerdict verdict);

} // namespace sb::domain
