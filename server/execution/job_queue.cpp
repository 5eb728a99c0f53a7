#include "server/execution/job_queue.h"

#include "server/agents/job_state.h"
#include "server/agents/store_link_repository.h"
#include "server/agents/store_reports.h"
#include "server/execution/database_user_jobs.h"
#include "server/execution/job_events.h"
#include "server/platform/common/failure_reason.h"
#include "server/platform/common/not_found.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/decide/overtaken_changes.h"
#include "server/requests/query/request_warnings_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/job_payload.h"
#include "shared/api/store_rules.h"
#include "shared/checks/plain_settings.h"

#include <ranges>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::JobStatus;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::RequestStatus;
using storage::Transaction;

namespace {

/// How many times one call tries to claim a job. A try fails if another agent claims a patch of the
/// same secret at the same time.
constexpr int claimTries = 3;
constexpr int recoveryBatch = 100;

/// Sets `keep_newer` on an undo job if the secret was written, or a new version was detected, after
/// the undo was submitted. An undo may overwrite the newer values that it warned about from the
/// start, but its approvers may not have seen later ones.
void protectLaterChanges(Transaction &tx, api::Job &job)
{
    if (job.requestId && job.payload.contains("undo"_L1) &&
        storage::request_warnings::isWrittenAfterUndo(tx, *job.requestId))
        job.payload.insert("keep_newer"_L1, true);
}

/// Tells the agent which version it should find, and which values it must not overwrite.
void addVersionsToPayload(api::Job &job, const storage::ClaimFacts &facts)
{
    api::JobPayload added;
    if (const domain::KnownVersion &latest = facts.base.latest.version; !latest.name.isEmpty())
        added.latestVersion = {.version = latest.name,
                               .versionCreatedAt = latest.createdAt,
                               .writtenAt = facts.writtenAt};
    if (job.type == api::JobType::Patch && !facts.base.keys.isEmpty())
        added.bases = domain::basesOf(facts.base, facts.since.values);
    const QJsonObject json = api::toJson(added);
    for (const QLatin1StringView member : {"latest_version"_L1, "bases"_L1})
        job.payload.insert(member, json.value(member));
}

/// Removes the keys that are no longer listed from a change's plain keys. It may overwrite hidden
/// values there, so an undo must warn before it brings them back. Returns the removed keys.
///
/// This locks the request after its job. That's rare enough to leave a deadlock to the retry.
QStringList hideUnlistedKeys(Transaction &tx, const api::Job &job, const QStringList &plainKeys,
                             const domain::CurrentValues &secret)
{
    QStringList listed;
    QStringList hidden;
    for (const QString &key : plainKeys) {
        const bool isListed =
            checks::isListedKey(secret.plainKeys, key, secret.place.location.effectiveRef,
                                key == api::keyOfPlainSecret);
        (isListed ? listed : hidden).append(key);
    }
    if (!hidden.isEmpty())
        storage::requests::setPlainKeys(tx, job.requestId.value(), listed);
    return hidden;
}

/// Applies today's plain keys to the jobs, and asks for their values. An inspection must then read
/// a known version again, unless the server has them all. Returns the keys that were hidden, by job
/// ID.
QHash<QUuid, QStringList> applyPlainKeys(Transaction &tx, const PlainSettings &plainSettings,
                                         std::vector<api::Job> &jobs,
                                         const std::vector<storage::ClaimFacts> &allFacts)
{
    QSet<QUuid> secretIds;
    for (const auto &[job, facts] : std::views::zip(jobs, allFacts)) {
        if (job.secretId && (facts.mayHavePlainKeys || !facts.plainKeys.isEmpty()))
            secretIds.insert(*job.secretId);
    }
    const auto secrets = plainSettings.load(tx, secretIds);
    QHash<QUuid, QStringList> hiddenKeys;
    for (auto &&[job, facts] : std::views::zip(jobs, allFacts)) {
        const domain::CurrentValues secret = secrets.value(job.secretId.value_or(QUuid()));
        hiddenKeys.insert(job.id, hideUnlistedKeys(tx, job, facts.plainKeys, secret));
        if (secret.plainKeys.isEmpty() || job.payload.contains("order"_L1))
            continue;
        job.payload.insert("plain_keys"_L1, QJsonArray::fromStringList(secret.plainKeys));
        if (secret.lacksListedValue())
            job.payload.remove("known_version"_L1);
    }
    return hiddenKeys;
}

/// Claims jobs, and adds to their payloads what is only known now.
MaybeAudited<std::vector<NewClaim>> claimJobs(Transaction &tx, const storage::Claimer &claimer,
                                              const PlainSettings &plainSettings)
{
    std::vector<api::Job> jobs = storage::jobs::claim(tx, claimer);
    const auto allFacts = storage::newer_values::findForClaims(tx, jobs);
    const auto hiddenKeys = applyPlainKeys(tx, plainSettings, jobs, allFacts);
    QHash<QUuid, bool> isSetChanged;
    MaybeAudited<std::vector<NewClaim>> claimed;
    for (auto &&[job, facts] : std::views::zip(jobs, allFacts)) {
        if (facts.setId && !isSetChanged.contains(*facts.setId))
            isSetChanged.insert(*facts.setId,
                                !storage::newer_values::findInSet(tx, *facts.setId).isEmpty());
        addVersionsToPayload(job, facts);
        protectLaterChanges(tx, job);
        addDatabaseUserToPayload(tx, job);
        QJsonObject details;
        if (const QStringList hidden = hiddenKeys.value(job.id); !hidden.isEmpty())
            details.insert(u"hidden_keys"_s, QJsonArray::fromStringList(hidden));
        claimed.events.push_back(eventFor(job, u"job.claim"_s, details));
        claimed.value.push_back(
            {.job = std::move(job),
             .mayBeOvertaken = facts.since.isDeleted || !facts.since.values.empty() ||
                               (facts.setId && isSetChanged.value(*facts.setId))});
    }
    return claimed;
}

} // namespace

/// Records the stores that the agent reports with its claim, since the claim may arrive before the
/// first heartbeat.
Result<void> JobQueue::prepareClaim(const domain::CallContext &call,
                                    const ClaimFilter &filter) const
{
    const auto stores = withoutHealth(filter.stores);
    if (m_unitOfWork.readOnce([&](Transaction &tx) {
            return storage::store_links::isSettled(tx, call.actor.id, stores);
        }))
        return {};
    const auto taken = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        return MaybeAudited<bool>{.events = takeReportedStores(tx, call.actor.id, stores),
                                  .whyNone = AuditExemption::LastSeen};
    });
    return taken ? Result<void>() : Result<void>(failure(taken));
}

Result<std::vector<api::Job>> JobQueue::claimSeveral(const domain::CallContext &call,
                                                     const ClaimFilter &filter,
                                                     const storage::ClaimRoom &room) const
{
    if (const auto ready = prepareClaim(call, filter); !ready)
        return failure(ready);
    const storage::Claimer claimer{.agentId = call.actor.id,
                                   .room = room,
                                   .leaseSeconds = m_limits.leaseSeconds,
                                   .maxAttempts = m_limits.maxAttempts,
                                   .maxIdleClaims = m_limits.maxIdleClaims,
                                   .stores = filter.stores,
                                   .abilities = filter.abilities};
    for (int lostRaces = 0; lostRaces < claimTries;) {
        try {
            const auto claims = m_unitOfWork.write(
                call, [&](Transaction &tx) -> Result<MaybeAudited<std::vector<NewClaim>>> {
                    return claimJobs(tx, claimer, m_plainSettings);
                });
            if (!claims)
                return failure(claims);
            auto jobs = withoutOvertaken(call, *claims);
            if (!jobs || !jobs->empty() || claims->empty())
                return jobs;
        } catch (const storage::StorageError &error) {
            if (!error.isUniqueViolation())
                throw;
            // Another agent claimed a patch of the same secret first. The jobs stay in the queue.
            ++lostRaces;
        }
    }
    return std::vector<api::Job>();
}

Result<std::optional<api::Job>> JobQueue::claim(const domain::CallContext &call,
                                                const ClaimFilter &filter) const
{
    return claimSeveral(call, filter, {}).transform([](const std::vector<api::Job> &jobs) {
        return jobs.empty() ? std::nullopt : std::optional(jobs.front());
    });
}

Result<std::vector<api::Job>> JobQueue::withoutOvertaken(const domain::CallContext &call,
                                                         const std::vector<NewClaim> &claims) const
{
    std::vector<api::Job> jobs;
    for (const NewClaim &claimed : claims) {
        const auto hasEnded =
            claimed.mayBeOvertaken ? endIfOvertaken(call, claimed.job) : Result<bool>(false);
        if (!hasEnded)
            return failure(hasEnded);
        if (!*hasEnded)
            jobs.push_back(claimed.job);
    }
    return jobs;
}

/// This needs its own transaction, because a request must be locked before its job and the claim
/// has already locked the job. If the server dies in between, the claim lapses and the next claim
/// ends up here again.
Result<bool> JobQueue::endIfOvertaken(const domain::CallContext &call,
                                      const api::Job &claimed) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto request = storage::requests::findForUpdate(tx, claimed.requestId.value());
        if (request && domain::isInSetOfChanges(*request))
            storage::sets::lockJobsAndValues(tx, *request->setId);
        const auto job = storage::jobs::findForUpdate(tx, claimed.id);
        if (!request || !job || job->status != JobStatus::Claimed ||
            job->claimId != claimed.claimId)
            return MaybeAudited<bool>{.value = true};
        if (domain::isInSetOfChanges(*request)) {
            auto events = failOvertaken(tx, storage::newer_values::findInSet(tx, *request->setId));
            if (!events.empty())
                return MaybeAudited<bool>{.value = true, .events = std::move(events)};
        }
        const domain::ChangesSince since = storage::newer_values::findForClaim(tx, *job).since;
        const QString reason = whyOvertaken(*request, since);
        if (reason.isEmpty())
            return MaybeAudited<bool>{};
        domain::LapseVerdict verdict{.attempts = job->attempts, .idleClaims = job->idleClaims};
        verdict.failureReason = reason;
        auto events = giveUp(tx, *job, verdict);
        if (!events)
            return failure(events);
        nameWriter(tx, *request, since);
        return MaybeAudited<bool>{.value = true, .events = std::move(*events)};
    });
}

Result<Lease> JobQueue::renew(const domain::CallContext &call, const QUuid &jobId,
                              const QUuid &claimId) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<Lease>> {
        const auto job = storage::jobs::find(tx, jobId);
        if (!job)
            return notFound(u"job");
        const auto until = storage::jobs::renew(tx, jobId, call.actor.id, claimId,
                                                m_limits.leaseSeconds, m_limits.maxLeaseSeconds);
        if (!until)
            return claimLost(*job, u"job.renew"_s);
        if (job->requestId) {
            const auto request = storage::requests::find(tx, *job->requestId);
            if (request)
                storage::wraps::extendExpiry(tx, request->id,
                                             request->snapshot.wrapTtlClaimedSeconds);
        }
        return Unaudited<Lease>{AuditExemption::LeaseRenewal, {claimId, *until}};
    });
}

Result<void> JobQueue::release(const domain::CallContext &call, const QUuid &jobId,
                               const QUuid &claimId, const JobReturn &given) const
{
    const std::optional<QString> &storeTrouble = given.storeTrouble;
    const auto released = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const auto locked = storage::jobs::lockWithRequest(tx, jobId);
        if (!locked)
            return notFound(u"job");
        const api::Job &job = *locked;
        if (job.status != JobStatus::Claimed || job.claimedBy != call.actor.id ||
            job.claimId != claimId)
            return claimLost(job, u"job.release"_s);
        AuditEvent event = eventFor(job, u"job.release"_s);
        const QString trouble = domain::failureReason(storeTrouble.value_or(QString()));
        if (storeTrouble)
            event.metadata.insert(u"store_trouble"_s, trouble);
        if (given.wroteNothing)
            storage::jobs::settleWrite(tx, jobId);
        auto events = giveBack(tx, job,
                               storeTrouble ? domain::afterStoreTrouble(job)
                                            : domain::afterRelease(job, claimLimits()),
                               std::move(event), storage::jobs::Claim::Forget);
        if (!events)
            return failure(events);
        if (storeTrouble)
            storage::jobs::postpone(tx, jobId, domain::pauseAfterTrouble(job.storeTroubles + 1),
                                    trouble);
        return Audited<bool>(true, std::move(*events));
    });
    return released ? Result<void>() : Result<void>(failure(released));
}

/// Ends a claim without a result. The job returns to the queue, or fails when its attempts are used
/// up.
Result<std::vector<AuditEvent>> JobQueue::giveBack(Transaction &tx, const api::Job &job,
                                                   const domain::LapseVerdict &verdict,
                                                   AuditEvent event,
                                                   storage::jobs::Claim claim) const
{
    event.metadata.insert(u"attempts"_s, verdict.attempts);
    event.metadata.insert(u"idle_claims"_s, verdict.idleClaims);
    std::vector<AuditEvent> events{std::move(event)};
    if (!verdict.failureReason) {
        storage::jobs::requeue(tx, job.id, verdict.attempts, verdict.idleClaims, claim);
        return events;
    }
    auto ended = giveUp(tx, job, verdict);
    if (ended)
        ended->insert(ended->begin(), events.front());
    return ended;
}

/// Fails a claimed job, using the verdict's failure reason.
Result<std::vector<AuditEvent>> JobQueue::giveUp(Transaction &tx, const api::Job &job,
                                                 const domain::LapseVerdict &verdict) const
{
    // Clear the claimer first. Otherwise, a late `complete` call would be mistaken for a retry of a
    // call that was already accepted.
    storage::jobs::requeue(tx, job.id, verdict.attempts, verdict.idleClaims,
                           storage::jobs::Claim::Forget);
    auto ended = end(tx, job, {.error = *verdict.failureReason});
    if (!ended)
        return ended;
    AuditEvent failed = eventFor(job, u"job.fail"_s, {{u"reason"_s, *verdict.failureReason}});
    failed.status = AuditStatus::Failure;
    failed.actor = u"system"_s;
    ended->insert(ended->begin(), std::move(failed));
    return ended;
}

int JobQueue::recoverLapsed(const domain::CallContext &system) const
{
    const auto lapsed = m_unitOfWork.readOnce([&](Transaction &tx) -> Result<std::vector<QUuid>> {
        return storage::jobs::listLapsed(tx, recoveryBatch);
    });
    int recovered = 0;
    for (const QUuid &jobId : *lapsed) {
        const auto done = recover(system, jobId);
        if (done && *done)
            ++recovered;
    }
    return recovered;
}

Result<bool> JobQueue::recover(const domain::CallContext &system, const QUuid &jobId) const
{
    return m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto locked = storage::jobs::lockWithRequest(tx, jobId);
        // The job was completed, renewed or claimed again after it was listed.
        if (!locked || !storage::jobs::leaseHasLapsed(tx, jobId))
            return MaybeAudited<bool>{};
        auto events = giveBack(tx, *locked, domain::afterLapse(*locked, claimLimits()),
                               eventFor(*locked, lostClaimAction(*locked, u"job.lapse"_s)),
                               storage::jobs::Claim::KeepClaimer);
        if (!events)
            return failure(events);
        return MaybeAudited<bool>{.value = true, .events = std::move(*events)};
    });
}

} // namespace sb::services
