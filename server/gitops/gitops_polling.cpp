#include "server/gitops/gitops_polling.h"

#include "server/gitops/argocd_access.h"
#include "server/gitops/gitops_audit.h"
#include "server/gitops/gitops_observation_repository.h"
#include "server/platform/database/storage_error.h"

#include <algorithm>
#include <exception>
#include <future>
#include <map>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::PollingState;
using core::ErrorCode;
using core::Result;
using storage::ClaimedObservation;
using storage::PollOutcome;
using storage::Transaction;

namespace {

/// Returns how long one endpoint may be polled in one batch. Any remaining observations are left
/// for later batches. A batch lasts as long as its slowest endpoint, so the budget stays close to
/// the poll interval.
std::chrono::milliseconds groupBudget(std::chrono::milliseconds interval)
{
    return std::clamp<std::chrono::milliseconds>(interval, std::chrono::seconds(5),
                                                 std::chrono::minutes(1));
}

/// The lease must be longer than any batch.
int leaseSeconds(const GitopsPollLimits &limits)
{
    const auto longest = groupBudget(limits.interval) + limits.httpTimeout * 2;
    return static_cast<int>(std::chrono::ceil<std::chrono::seconds>(longest).count()) + 30;
}

/// Returns whether the ArgoCD server or the network failed, rather than a single application.
bool isServersFault(const core::Error &error)
{
    return error.code == ErrorCode::Unavailable || error.code == ErrorCode::InvalidJson;
}

domain::ApplicationRef applicationOf(const api::GitopsObservation &observation)
{
    return {.name = observation.applicationName,
            .applicationNamespace = observation.applicationNamespace,
            .projectName = observation.projectName};
}

domain::RolloutProgress progressOf(const api::GitopsObservation &observation)
{
    return {.baselineRevision = observation.baselineRevision,
            .movedOn = observation.movedOn,
            .stablePolls = observation.stablePolls};
}

/// Returns the minimum time between two polls of an observation. It's slightly shorter than the
/// interval, so that the sweeper's jitter doesn't cause a poll to be skipped.
qint64 restMillis(std::chrono::milliseconds interval)
{
    return interval.count() * 4 / 5;
}

} // namespace

/// One observation of a batch with its result.
struct GitopsPolling::Poll
{
    ClaimedObservation claimed = {};
    /// False if the time budget ran out before this observation was polled.
    bool isDone = false;
    /// True if the poll was skipped because the ArgoCD server seemed unavailable.
    bool isSkipped = false;
    std::optional<domain::RolloutState> state = {};
    QString error = {};
    /// The endpoint was deleted, so no later poll can succeed.
    bool isEndpointDeleted = false;
};

/// Observations of one endpoint.
struct GitopsPolling::Group
{
    std::optional<api::ArgocdEndpoint> endpoint = {};
    std::optional<storage::SealedToken> token = {};
    std::optional<gitops::ArgocdAccess> access = {};
    std::vector<Poll> polls = {};
    /// The endpoint's health to record, if known. An empty string means healthy.
    std::optional<QString> health = {};
};

int GitopsPolling::pollDue(const domain::CallContext &system) const
{
    const QUuid claimId = QUuid::createUuid();
    std::vector<Group> groups = claimGroups(system, claimId);
    std::vector<std::future<void>> running;
    for (Group &group : groups) {
        prepare(group);
        if (group.access)
            running.push_back(std::async(std::launch::async, [this, &group] { pollGroup(group); }));
    }
    for (std::future<void> &run : running)
        run.get();
    int claimed = 0;
    // A database error for one observation must not prevent the others from being stored.
    std::exception_ptr fault;
    const auto keep = [&](const auto &write) {
        try {
            write();
        } catch (const storage::StorageError &) {
            fault = std::current_exception();
        }
    };
    for (Group &group : groups) {
        keep([&] { storeHealth(system, group); });
        // Observations that are stored first are polled first next time, so store the skipped ones
        // first. Otherwise, a few broken applications would block all the others on their server.
        std::stable_partition(group.polls.begin(), group.polls.end(),
                              [](const Poll &each) { return each.isSkipped; });
        for (const Poll &each : group.polls)
            keep([&] { storePoll(system, claimId, each); });
        claimed += static_cast<int>(group.polls.size());
    }
    if (fault)
        std::rethrow_exception(fault);
    return claimed;
}

std::vector<GitopsPolling::Group> GitopsPolling::claimGroups(const domain::CallContext &system,
                                                             const QUuid &claimId) const
{
    using Claimed = std::vector<ClaimedObservation>;
    const auto claimed =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<Claimed>> {
            return Unaudited<Claimed>{
                AuditExemption::PollResult,
                storage::observations::claim(tx, {.claimId = claimId,
                                                  .limit = m_limits.batch,
                                                  .leaseSeconds = leaseSeconds(m_limits),
                                                  .restMillis = restMillis(m_limits.interval)})};
        });
    std::map<QUuid, Group> byEndpoint;
    for (const ClaimedObservation &each : *claimed)
        byEndpoint[each.observation.endpointId].polls.push_back({.claimed = each});
    std::vector<Group> groups;
    for (auto &entry : byEndpoint) {
        const QUuid &id = entry.first;
        Group &group = entry.second;
        const auto found = m_unitOfWork.read([&](Transaction &tx) -> Result<bool> {
            group.endpoint = storage::argocd_endpoints::find(tx, id);
            group.token = storage::argocd_endpoints::findToken(tx, id);
            return true;
        });
        if (found)
            groups.push_back(std::move(group));
    }
    return groups;
}

/// Decrypts the endpoint's token. If the endpoint is deleted or disabled, or decryption fails, sets
/// that error on all of the group's observations instead.
void GitopsPolling::prepare(Group &group) const
{
    QString error;
    const bool isDeleted = !group.endpoint || group.endpoint->deletedAt || !group.token;
    if (isDeleted) {
        error = u"endpoint deleted"_s;
    } else if (!group.endpoint->enabled) {
        error = u"endpoint disabled"_s;
    } else {
        auto access = openAccess(m_kms, *group.endpoint, *group.token);
        if (access) {
            group.access = std::move(*access);
            return;
        }
        error = u"The key service cannot decrypt this Argo CD server's token."_s;
        group.health = error;
    }
    for (Poll &each : group.polls) {
        each.isDone = true;
        each.error = error;
        each.isEndpointDeleted = isDeleted;
    }
}

void GitopsPolling::pollGroup(Group &group) const
{
    const gitops::ArgocdClient client(m_transport, *group.access);
    const auto began = std::chrono::steady_clock::now();
    const auto budget = groupBudget(m_limits.interval);
    const std::stop_token stop = m_stop.get_token();
    // One error could be caused by a single application, but two in a row mean that the ArgoCD
    // server is unavailable, so we skip the group's remaining observations. If the server was
    // already unavailable, one error is enough.
    const int maxFaultsInRow = group.endpoint->healthError.isEmpty() ? 2 : 1;
    int faultsInRow = 0;
    QString lastFault;
    for (Poll &each : group.polls) {
        if (faultsInRow == maxFaultsInRow) {
            each.isDone = true;
            each.isSkipped = true;
            each.error = lastFault;
            continue;
        }
        if (std::chrono::steady_clock::now() - began >= budget)
            return;
        auto state = gitops::observeRollout(client, applicationOf(each.claimed.observation), stop);
        if (stop.stop_requested())
            return;
        each.isDone = true;
        if (state)
            each.state = std::move(*state);
        else
            each.error = state.error().message;
        const bool isAway = !state && isServersFault(state.error());
        faultsInRow = isAway ? faultsInRow + 1 : 0;
        if (isAway)
            lastFault = each.error;
        if (!isAway)
            group.health = QString(u""_s);
        else if (!group.health)
            group.health = each.error;
    }
}

void GitopsPolling::storeHealth(const domain::CallContext &system, const Group &group) const
{
    if (!group.health || !group.endpoint)
        return;
    const auto recorded =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<bool>> {
            storage::argocd_endpoints::recordHealth(tx, group.endpoint->id, *group.health);
            return Unaudited<bool>{AuditExemption::PollResult, true};
        });
    Q_ASSERT(recorded);
}

void GitopsPolling::storePoll(const domain::CallContext &system, const QUuid &claimId,
                              const Poll &poll) const
{
    const api::GitopsObservation &observation = poll.claimed.observation;
    const domain::RolloutProgress progress = progressOf(observation);
    PollOutcome outcome{.progress = poll.isSkipped ? progress : domain::afterFailedPoll(progress),
                        .error = poll.error};
    if (poll.state) {
        const auto judgement = domain::judgeRollout(*poll.state, progress, observation.executedAt,
                                                    poll.claimed.now, m_limits.soak);
        outcome = {.state = domain::stateAfter(judgement.verdict),
                   .observedState = gitops::observedStateJson(*poll.state),
                   .progress = judgement.progress,
                   .evidence = judgement.evidence};
    } else if (poll.isEndpointDeleted) {
        outcome.state = PollingState::AppliedUnverified;
    }
    const auto stored =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            MaybeAudited<bool> result{.whyNone = AuditExemption::PollResult};
            if (!poll.isDone) {
                storage::observations::release(tx, observation.id, claimId);
                return result;
            }
            result.value = storage::observations::store(tx, observation.id, claimId, outcome);
            if (result.value && outcome.state != PollingState::Active)
                result.events.push_back(
                    finishedEvent(observation, outcome.state, outcome.evidence, poll.error));
            return result;
        });
    Q_ASSERT(stored);
}

int GitopsPolling::endOverdue(const domain::CallContext &system) const
{
    const auto ended =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<int>> {
            MaybeAudited<int> result{.whyNone = AuditExemption::NothingChanged};
            for (const api::GitopsObservation &observation :
                 storage::observations::endOverdue(tx, overdueBatch)) {
                result.events.push_back(finishedEvent(observation, PollingState::AppliedUnverified,
                                                      std::nullopt, u"no verdict in time"_s));
                ++result.value;
            }
            return result;
        });
    return ended.value_or(0);
}

} // namespace sb::services
