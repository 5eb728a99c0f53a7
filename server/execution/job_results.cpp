// The part of JobQueue that records what an agent did with its job.
#include "server/agents/job_state.h"
#include "server/audit/known_value_repository.h"
#include "server/execution/database_user_jobs.h"
#include "server/execution/job_events.h"
#include "server/execution/job_queue.h"
#include "server/inventory/secret_reports.h"
#include "server/platform/common/failure_reason.h"
#include "server/platform/common/not_found.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/overtaken_changes.h"
#include "server/requests/query/key_change_rules.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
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

AuditEvent completionEventOf(const api::Job &job, const JobOutcome &outcome)
{
    AuditEvent event =
        eventFor(job, u"job.complete"_s,
                 {{u"job_status"_s, outcome.succeeded ? u"succeeded"_s : u"failed"_s}});
    const auto addMetadata = [&](const QString &member, const QString &text) {
        if (outcome.succeeded && !text.isEmpty())
            event.metadata.insert(member, text);
    };
    addMetadata(u"note"_s, outcome.note);
    addMetadata(u"version_before"_s, outcome.versionBefore);
    addMetadata(u"version_after"_s, outcome.versionAfter);
    event.status = outcome.succeeded ? AuditStatus::Success : AuditStatus::Failure;
    return event;
}

} // namespace

Result<void> JobQueue::recordWrite(const domain::CallContext &call, const QUuid &jobId,
                                   const QUuid &claimId, const storage::WriteRecord &record,
                                   const JobStep &next) const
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
        auto events = next ? next(tx, *job) : std::vector<AuditEvent>();
        if (!events)
            return failure(events);
        events->push_back(eventFor(*job, u"job.write"_s, {{u"version_before"_s, record.version}}));
        return Audited<QString>(QString(), std::move(*events));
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

Result<void> JobQueue::complete(const domain::CallContext &call, const QUuid &jobId,
                                const JobOutcome &outcome, const JobStep &first) const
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
            auto events =
                first && domain::isLive(job.status) ? first(tx, job) : std::vector<AuditEvent>();
            if (!events)
                return failure(events);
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
            if (believed.secret)
                m_plainSettings.takeReported(tx, job, believed.secret->version,
                                             believed.plainValues);
            events->push_back(completionEventOf(job, believed));
            events->append_range(std::move(*ended));
            return MaybeAudited<bool>{.value = true, .events = std::move(*events)};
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

/// Ends the job and its request in one transaction. The caller has locked both.
Result<std::vector<AuditEvent>> JobQueue::end(Transaction &tx, const api::Job &job,
                                              const JobOutcome &outcome) const
{
    const bool succeeded = outcome.succeeded;
    if (!domain::isLive(job.status))
        return claimLost(job, u"job.complete"_s);
    storage::jobs::finishLocked(tx, job.id, succeeded ? JobStatus::Succeeded : JobStatus::Failed,
                                succeeded ? outcome.note : outcome.error);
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
        storage::wraps::shredWithoutCounting(tx, requestId);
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

} // namespace sb::services
