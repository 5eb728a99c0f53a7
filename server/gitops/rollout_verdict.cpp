#include "server/gitops/rollout_verdict.h"

#include <algorithm>

#include <QStringList>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

constexpr int stablePollsWanted = 3;

/// Returns whether this kind of resource reads secrets when it starts.
bool isWorkload(const RolloutResource &resource)
{
    static const QStringList kinds{
        u"Pod"_s,       u"ReplicaSet"_s, u"Deployment"_s, u"StatefulSet"_s,
        u"DaemonSet"_s, u"Job"_s,        u"Rollout"_s,    u"ReplicationController"_s};
    return kinds.contains(resource.kind);
}

bool hasNewWorkload(const RolloutState &state, core::Timestamp executedAt, QLatin1StringView health)
{
    return std::ranges::any_of(state.resources, [&](const RolloutResource &resource) {
        return isWorkload(resource) && resource.health == health && resource.createdAt &&
               *resource.createdAt > executedAt;
    });
}

bool isFailure(const QString &operationPhase)
{
    return operationPhase == "Failed"_L1 || operationPhase == "Error"_L1;
}

/// Returns whether the last operation failed, ignoring one that ended before the patch.
bool hasFailed(const RolloutState &state, core::Timestamp executedAt)
{
    return isFailure(state.operationPhase) &&
           (!state.operationFinishedAt || *state.operationFinishedAt > executedAt);
}

/// Returns whether the application is healthy and synced, with no operation in progress.
bool isSettled(const RolloutState &state)
{
    return state.healthStatus == "Healthy"_L1 && state.syncStatus == "Synced"_L1 &&
           (state.operationPhase.isEmpty() || state.operationPhase == "Succeeded"_L1 ||
            isFailure(state.operationPhase));
}

/// Returns evidence that the patch was rolled out, if there is any. A new revision doesn't count,
/// because ArgoCD reports the last commit that it compared, which changes with every commit to the
/// repository.
std::optional<api::RolloutEvidence>
evidenceIn(const RolloutState &state, const RolloutProgress &progress, core::Timestamp executedAt)
{
    if (state.operationPhase == "Succeeded"_L1 && state.operationFinishedAt &&
        *state.operationFinishedAt > executedAt)
        return api::RolloutEvidence::OperationFinished;
    if (hasNewWorkload(state, executedAt, "Healthy"_L1))
        return api::RolloutEvidence::WorkloadCreated;
    if (progress.stablePolls >= stablePollsWanted)
        return api::RolloutEvidence::StablePolls;
    return std::nullopt;
}

} // namespace

RolloutJudgement judgeRollout(const RolloutState &state, const RolloutProgress &before,
                              core::Timestamp executedAt, core::Timestamp now,
                              std::optional<std::chrono::seconds> soak)
{
    RolloutJudgement judgement{.progress = before};
    RolloutProgress &progress = judgement.progress;
    if (progress.baselineRevision.isEmpty())
        progress.baselineRevision = state.syncRevision;
    const bool isElsewhere =
        !state.syncRevision.isEmpty() && state.syncRevision != progress.baselineRevision;
    progress.movedOn = progress.movedOn || isElsewhere;
    const bool hasDriftedBack = progress.movedOn && !isElsewhere;
    // An application's health only covers its direct children and not their pods, so check new
    // workloads separately.
    const bool awaitsWorkload = hasNewWorkload(state, executedAt, "Progressing"_L1) ||
                                hasNewWorkload(state, executedAt, "Degraded"_L1);
    const bool mayBeApplied = isSettled(state) && !awaitsWorkload && !hasDriftedBack;
    const bool isSoaked = soak && now >= executedAt.plusSeconds(soak->count());
    progress.stablePolls = mayBeApplied && isSoaked ? progress.stablePolls + 1 : 0;

    if (hasFailed(state, executedAt)) {
        judgement.verdict = RolloutVerdict::Failed;
        return judgement;
    }
    if (!mayBeApplied)
        return judgement;
    judgement.evidence = evidenceIn(state, progress, executedAt);
    if (judgement.evidence)
        judgement.verdict = RolloutVerdict::Applied;
    return judgement;
}

RolloutProgress afterFailedPoll(const RolloutProgress &before)
{
    RolloutProgress progress = before;
    progress.stablePolls = 0;
    return progress;
}

api::PollingState stateAfter(RolloutVerdict verdict)
{
    switch (verdict) {
    case RolloutVerdict::Applied:
        return api::PollingState::Applied;
    case RolloutVerdict::Failed:
        return api::PollingState::Failed;
    case RolloutVerdict::Waiting:
        break;
    }
    return api::PollingState::Active;
}

} // namespace sb::domain
