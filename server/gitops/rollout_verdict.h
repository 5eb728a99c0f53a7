// Decides whether a patch has reached an application. The application may already have been healthy
// and synced before the patch, so `applied` also requires evidence from after the patch.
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
    /// The revision that the first poll returned. Empty until then.
    QString baselineRevision = {};
    /// True once a later poll has returned a different revision.
    bool movedOn = false;
    /// The number of consecutive polls that found the application settled since the soak time
    /// ended.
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

/// Evaluates a poll made at `now`, for a patch executed at `executedAt`.
/// - Applied: the application is settled (healthy, synced and with no operation in progress), and
///   there is evidence of a rollout.
/// - Failed: an operation failed, and it either ended after the patch or has no end time.
///
/// If the revision changed and then changed back, the patch was reverted, so nothing seen in
/// between counts as evidence.
///
/// `soak` is how long ArgoCD and the cluster may take to notice the patch. After that, three
/// settled polls count as evidence. Without `soak`, they never do.
RolloutJudgement judgeRollout(const RolloutState &state, const RolloutProgress &before,
                              core::Timestamp executedAt, core::Timestamp now,
                              std::optional<std::chrono::seconds> soak);

/// Resets the number of consecutive stable polls after a poll that returned no state.
RolloutProgress afterFailedPoll(const RolloutProgress &before);

api::PollingState stateAfter(RolloutVerdict verdict);

} // namespace sb::domain
