#include "server/execution/job_queue.h"

#include "server/agents/job_state.h"
#include "server/agents/store_link_repository.h"
#include "server/agents/store_reports.h"
#include "server/audit/known_value_repository.h"
#include "server/execution/database_user_jobs.h"
#include "server/inventory/secret_reports.h"
#include "server/platform/common/failure_reason.h"
#include "server/platform/common/not_found.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/decide/overtaken_changes.h"
#include "server/requests/query/key_change_rules.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/request_warnings_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/values/database_user_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "server/requests/values/wrap_state.h"
#include "shared/api/job_payload.h"
#include "shared/api/store_rules.h"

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

/// Returns the ID of the job's access request, or the job's own correlation ID if it has no
/// request.
QUuid correlationOf(const api::Job &job)
{
    return job.requestId.value_or(job.correlationId);
}

QJsonObject withDeleteFlagOfJob(const QJsonObject &metadata, const api::Job &job)
{
    return withDeleteFlag(metadata, {.deletesSecret = job.payload.contains("delete"_L1),
                                     .restoresSecret = job.payload.contains("restore"_L1)});
}

AuditEvent eventFor(const api::Job &job, const QString &action, const QJsonObject &metadata = {})
{
    return {.action = action,
            .resource = jobResource(job.id),
            .metadata = withDeleteFlagOfJob(metadata, job),
            .correlationId = correlationOf(job)};
}

core::Failure refused(const api::Job &job, const QString &action, core::Error error)
{
    return auditedRefusal(std::move(error), action, jobResource(job.id), correlationOf(job));
}

api::JobPayload payloadOf(const api::Job &job)
{
    return api::jobPayloadFrom(job.payload).value();
}

bool isOfVault(const api::JobPayload &payload)
{
    return payload.providerType == "vault"_L1;
}

/// Infers `exists` from the version if the agent doesn't report it. In Vault, deleted
/// secrets have versions too, so `exists` stays unset if Vault returned a version.
storage::WriteRecord withExistence(const api::Job &job, storage::WriteRecord record)
{
    if (!record.exists && (record.version.isEmpty() || !isOfVault(payloadOf(job))))
        record.exists = !record.version.isEmpty();
    return record;
}

/// Returns the sanitized outcome that the server stores. A delete only counts as successful if the
/// agent then saw that the secret was gone, and a restore only if it then saw the version that had
/// been deleted.
JobOutcome verifiedOutcome(const api::Job &job, JobOutcome outcome)
{
    for (QString *text :
         {&outcome.error, &outcome.note, &outcome.versionBefore, &outcome.versionAfter})
        *text = domain::failureReason(*text);
    if (!job.requestId || !outcome.succeeded)
        return outcome;
    const api::JobPayload payload = payloadOf(job);
    const auto &seen = outcome.secret;
    if ((payload.toDelete && (!seen || seen->exists)) ||
        (payload.toRestore &&
         (!seen || !seen->exists || seen->version != payload.toRestore->version)))
        return {.error =
                    u"The agent reported success but did not confirm that the secret is %1."_s.arg(
                        payload.toDelete ? u"deleted"_s : u"restored"_s),
                .isUnproven = true};
    if (payload.toDelete && outcome.versionBefore.isEmpty())
        outcome.versionBefore = payload.toDelete->version;
    return outcome;
}

/// Builds the job's report. If the agent only sends the versions for a patch, the secret's states
/// are derived from those. In Vault, version 0 means that the secret doesn't exist.
JobReport reportOf(const api::Job &job, const api::JobPayload &payload, const JobOutcome &outcome)
{
    JobReport report{.hasSucceeded = outcome.succeeded,
                     .error = outcome.error,
                     .before = outcome.secretBefore,
                     .after = outcome.secret};
    if (job.type != api::JobType::Patch || !outcome.succeeded || payload.toDelete ||
        payload.toRestore)
        return report;
    if (!report.before && !outcome.versionBefore.isEmpty() && outcome.versionBefore != "0"_L1) {
        report.before = domain::SecretState{.version = outcome.versionBefore};
        report.mayHaveBeenDeleted = isOfVault(payload);
    }
    if (!report.after || !report.after->exists)
        report.after = domain::SecretState{.version = outcome.versionAfter};
    return report;
}

std::optional<api::KeyChanges> keyResultsOf(const api::Job &job, const api::JobPayload &payload,
                                            const JobOutcome &outcome)
{
    const bool isPatch = job.type == api::JobType::Patch;
    const auto &before = isPatch ? outcome.secretBefore : outcome.secret;
    if (!before || !outcome.secret || !outcome.secret->keys || (before->exists && !before->keys) ||
        payload.toRestore)
        return std::nullopt;
    const QStringList keys = payload.keys.value_or(QStringList());
    // Record a single key if the request covers the whole secret, or patches a text or binary
    // secret. That applies even if the agent saw other keys before or after writing.
    if (api::isOfWholeSecret(payload.providerType, payload.providerConfig, keys) ||
        (isPatch && (before->form == "text"_L1 || before->form == "binary"_L1))) {
        const QStringList only{api::keyOfPlainSecret.toString()};
        return domain::doneChanges(only, before->exists ? only : QStringList(),
                                   isPatch ? std::optional(only) : std::nullopt);
    }
    return domain::doneChanges(keys, before->keys.value_or(QStringList()),
                               isPatch ? outcome.secret->keys : std::nullopt);
}

/// Stores which keys a successful patch left unchanged. Agents must not report this for a locked
/// secret, and if one does, the list is ignored.
void keepUnchangedKeys(Transaction &tx, const api::Job &job, const api::JobPayload &payload,
                       const JobOutcome &outcome)
{
    if (job.type == api::JobType::Patch && outcome.succeeded && outcome.unchangedKeys &&
        payload.order.isEmpty())
        storage::known_values::addUnchangedKeys(tx, job.requestId.value(), *outcome.unchangedKeys);
}

/// Sets `keep_newer` on an undo job if the secret was written, or a new version was detected, after
/// the undo was submitted. An undo may overwrite the newer values that it warned about from the
/// start, but its approvers may not have seen later ones.
void protectLaterChanges(Transaction &tx, api::Job &job)
{
    if (job.requestId && job.payload.contains("undo"_L1) &&
        storage::request_warnings::isWrittenAfterUndo(tx, *job.requestId))
        job.payload.insert("keep_newer"_L1, true);
}

/// Returns the audit action for a lost claim. Nobody is waiting for an automatic job, so such jobs
/// use a separate action that doesn't trigger alerts.
QString lostClaimAction(const api::Job &job, const QString &action)
{
    return job.isAutomatic ? u"discovery.lapse"_s : action;
}

core::Failure claimLost(const api::Job &job, const QString &action)
{
    return refused(job, lostClaimAction(job, action),
                   {.code = ErrorCode::ClaimLost,
                    .message = u"This job is no longer assigned to this agent."_s});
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

/// Returns whether the job's request, or another member of its set, may have to fail.
bool mayBeOvertaken(Transaction &tx, const storage::ClaimFacts &facts)
{
    return facts.since.isDeleted || !facts.since.values.empty() ||
           (facts.setId && !storage::newer_values::findInSet(tx, *facts.setId).isEmpty());
}

domain::RequestType requestTypeOf(const api::Job &job)
{
    return job.type == api::JobType::Patch ? domain::RequestType::Patch : domain::RequestType::Read;
}

AuditEvent transitionEventOf(const api::Job &job, RequestStatus to,
                             const storage::TransitionFields &fields)
{
    const QUuid requestId = job.requestId.value();
    AuditEvent event{.action = u"request.transition"_s,
                     .resource = requestResource(requestId),
                     .metadata =
                         withDeleteFlagOfJob({{u"target"_s, domain::toName(to)},
                                              {u"job_id"_s, job.id.toString(QUuid::WithoutBraces)}},
                                             job),
                     .correlationId = requestId,
                     .actor = u"system"_s};
    if (fields.outcome)
        event.metadata.insert(u"outcome"_s, *fields.outcome);
    return event;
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

Result<std::optional<api::Job>> JobQueue::claim(const domain::CallContext &call,
                                                const ClaimFilter &filter) const
{
    if (const auto ready = prepareClaim(call, filter); !ready)
        return failure(ready);
    bool needsCheck = false;
    const auto claimOnce = [&] {
        return m_unitOfWork.write(
            call, [&](Transaction &tx) -> Result<MaybeAudited<std::optional<api::Job>>> {
                auto claimed = storage::jobs::claim(tx, {.agentId = call.actor.id,
                                                         .newClaimId = QUuid::createUuid(),
                                                         .leaseSeconds = m_limits.leaseSeconds,
                                                         .maxAttempts = m_limits.maxAttempts,
                                                         .maxIdleClaims = m_limits.maxIdleClaims,
                                                         .stores = filter.stores,
                                                         .abilities = filter.abilities});
                if (!claimed)
                    return MaybeAudited<std::optional<api::Job>>{};
                const auto facts = claimed->secretId
                                       ? storage::newer_values::findForClaim(tx, *claimed)
                                       : storage::ClaimFacts();
                needsCheck = mayBeOvertaken(tx, facts);
                addVersionsToPayload(*claimed, facts);
                protectLaterChanges(tx, *claimed);
                addDatabaseUserToPayload(tx, *claimed);
                return MaybeAudited<std::optional<api::Job>>{
                    .value = claimed, .events = {eventFor(*claimed, u"job.claim"_s)}};
            });
    };
    for (int lostRaces = 0;;) {
        try {
            auto claimed = claimOnce();
            if (!claimed || !*claimed || !needsCheck)
                return claimed;
            const auto hasEnded = endIfOvertaken(call, **claimed);
            if (!hasEnded)
                return failure(hasEnded);
            if (!*hasEnded)
                return claimed;
        } catch (const storage::StorageError &error) {
            if (!error.isUniqueViolation())
                throw;
            // Another agent claimed a patch of the same secret first. The job stays in the queue.
            if (++lostRaces == claimTries)
                return std::optional<api::Job>();
        }
    }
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

Result<void> JobQueue::recordWrite(const domain::CallContext &call, const QUuid &jobId,
                                   const QUuid &claimId, const storage::WriteRecord &record) const
{
    // A refusal is returned as a value instead of an error, so that the transaction still commits
    // what the agent found out about the secret.
    const auto refusal = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<QString>> {
        const auto job = storage::jobs::find(tx, jobId);
        if (!job)
            return notFound(u"job");
        const auto denied = [&](const QString &reason) {
            AuditEvent event = eventFor(*job, u"job.write"_s, {{u"reason"_s, reason}});
            event.status = AuditStatus::Denied;
            return event;
        };
        switch (storage::jobs::recordWrite(tx, jobId, call.actor.id, claimId,
                                           withExistence(*job, record))) {
        case storage::jobs::Recorded::Yes:
            break;
        case storage::jobs::Recorded::ClaimLost:
            return claimLost(*job, u"job.write"_s);
        case storage::jobs::Recorded::Overtaken:
            return Audited<QString>(domain::deletedSinceText(job->payload.contains("restore"_L1)),
                                    denied(u"deleted_since"_s));
        case storage::jobs::Recorded::Deleted: {
            std::vector<AuditEvent> events = takeLoss(tx, *job);
            events.insert(events.begin(), denied(u"secret_missing"_s));
            // Writing would recreate the secret with only the new keys, and all others would be
            // missing.
            return Audited<QString>(u"The secret was deleted, so nothing was written. To recreate "
                                    u"it, request the change again."_s,
                                    std::move(events));
        }
        }
        return Audited<QString>(
            QString(), eventFor(*job, u"job.write"_s, {{u"version_before"_s, record.version}}));
    });
    if (!refusal)
        return failure(refusal);
    return refusal->isEmpty() ? Result<void>() : failure(ErrorCode::WrongState, *refusal);
}

Result<void> JobQueue::recordDatabaseUser(const domain::CallContext &call, const QUuid &jobId,
                                          const QUuid &claimId, const ReportedLease &lease) const
{
    const auto recorded =
        m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            const auto job = storage::jobs::lockWithRequest(tx, jobId);
            if (!job)
                return notFound(u"job");
            if (isLeaseRecorded(tx, *job, claimId, lease.leaseId))
                return MaybeAudited<bool>{};
            if (job->status != JobStatus::Claimed || job->claimedBy != call.actor.id ||
                job->claimId != claimId || storage::jobs::leaseHasLapsed(tx, jobId))
                return claimLost(*job, u"job.write"_s);
            return recordLease(tx, *job, lease);
        });
    return recorded ? Result<void>() : Result<void>(failure(recorded));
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

Result<void> JobQueue::complete(const domain::CallContext &call, const QUuid &jobId,
                                const JobOutcome &outcome) const
{
    const auto completed =
        m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            const auto locked = storage::jobs::lockWithRequest(tx, jobId);
            if (!locked)
                return notFound(u"job");
            const api::Job &job = *locked;
            // Once the job is requeued, the database user from its earlier claim is already being
            // removed, so it's too late to complete the job.
            if (job.status == JobStatus::Queued && isDatabaseUserRead(job))
                return claimLost(job, u"job.complete"_s);
            const JobOutcome believed =
                verifiedOutcome(job, withDatabaseUserChecked(tx, job, outcome));
            const auto may = domain::checkMayComplete(job, call.actor.id, outcome.claimId,
                                                      believed.succeeded ? JobStatus::Succeeded
                                                                         : JobStatus::Failed);
            if (!may)
                return refused(job, u"job.complete"_s, may.error());
            if (*may == domain::Completion::Repeated)
                return MaybeAudited<bool>{};

            auto ended = end(tx, job, believed);
            if (!ended)
                return failure(ended);
            AuditEvent event =
                eventFor(job, u"job.complete"_s,
                         {{u"job_status"_s, believed.succeeded ? u"succeeded"_s : u"failed"_s}});
            const auto addMetadata = [&](const QString &member, const QString &text) {
                if (believed.succeeded && !text.isEmpty())
                    event.metadata.insert(member, text);
            };
            addMetadata(u"note"_s, believed.note);
            addMetadata(u"version_before"_s, believed.versionBefore);
            addMetadata(u"version_after"_s, believed.versionAfter);
            event.status = believed.succeeded ? AuditStatus::Success : AuditStatus::Failure;
            ended->insert(ended->begin(), std::move(event));
            return MaybeAudited<bool>{.value = true, .events = std::move(*ended)};
        });
    return completed ? Result<void>() : Result<void>(failure(completed));
}

/// Returns the parts of the job's result that are stored on the request. Once a patch's values have
/// been handed out, a failure is only certain if the agent reports that it wrote nothing and no
/// earlier agent could have made an unrecorded write.
storage::TransitionFields JobQueue::endingOf(Transaction &tx, const api::Job &job,
                                             const JobOutcome &outcome) const
{
    const bool isPatch = job.type == api::JobType::Patch;
    storage::TransitionFields fields;
    if (!outcome.succeeded)
        fields.failureReason = outcome.error;
    if (isPatch && !outcome.versionAfter.isEmpty()) {
        fields.versionBefore = outcome.versionBefore;
        fields.versionAfter = outcome.versionAfter;
    }
    if (outcome.succeeded && job.payload.contains("delete"_L1))
        fields.versionBefore = outcome.versionBefore;
    if (outcome.isUnproven)
        fields.outcome = domain::unknownOutcome;
    if (!isPatch && outcome.succeeded && outcome.secret && !outcome.secret->version.isEmpty())
        fields.versionRead = outcome.secret->version;
    if (outcome.succeeded || !isPatch)
        return fields;
    if (outcome.wroteNothing)
        storage::jobs::settleWrite(tx, job.id);
    if (const auto before = storage::jobs::versionIfWritten(tx, job.id)) {
        fields.outcome = domain::unknownOutcome;
        fields.versionBefore = *before;
    }
    return fields;
}

/// Ends the job and its request in one transaction.
Result<std::vector<AuditEvent>> JobQueue::end(Transaction &tx, const api::Job &job,
                                              const JobOutcome &outcome) const
{
    const bool succeeded = outcome.succeeded;
    if (!storage::jobs::finish(tx, job.id, succeeded ? JobStatus::Succeeded : JobStatus::Failed,
                               succeeded ? outcome.note : outcome.error))
        return claimLost(job, u"job.complete"_s);
    if (job.type == api::JobType::Revoke)
        return endRemoval(tx, job, outcome);
    if (!job.requestId)
        return takeJobReport(tx, job, reportOf(job, {}, outcome));

    const QUuid requestId = *job.requestId;
    const auto to = succeeded ? RequestStatus::Executed : RequestStatus::Failed;
    storage::TransitionFields fields = endingOf(tx, job, outcome);
    const api::JobPayload payload = payloadOf(job);
    if (succeeded)
        fields.keyResults = keyResultsOf(job, payload, outcome);
    const JobReport report = reportOf(job, payload, outcome);
    std::optional<TakenPatch> patch;
    if (succeeded && job.type == api::JobType::Patch && job.secretId) {
        patch = takeExecutedPatch(tx, job, report);
        fields.replacedDates = patch->replacedDates;
    }
    if (!storage::requests::transition(tx, requestId, RequestStatus::Approved, to, fields))
        return claimLost(job, u"job.complete"_s);
    if (succeeded && !outcome.receipt.isEmpty())
        storage::requests::setReceipt(tx, requestId, outcome.receipt);
    keepUnchangedKeys(tx, job, payload, outcome);
    if (succeeded && isDatabaseUserRead(job))
        storage::database_users::limitValues(tx, job.claimId.value());
    // The requester can still reveal the values of an executed read. All other values are no longer
    // needed.
    if (domain::shredsWraps(requestTypeOf(job), to))
        storage::wraps::shredByRequest(tx, requestId);
    std::vector<AuditEvent> events{transitionEventOf(job, to, fields)};
    if (succeeded && (payload.undo || payload.toRestore))
        storage::requests::nameUndo(tx, requestId);
    for (AuditEvent &event : patch ? std::move(patch->events) : takeJobReport(tx, job, report))
        events.push_back(std::move(event));
    if (succeeded && m_fanOut) {
        const auto request = storage::requests::find(tx, requestId).value();
        for (AuditEvent &event : m_fanOut->start(tx, request))
            events.push_back(std::move(event));
    }
    return events;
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
