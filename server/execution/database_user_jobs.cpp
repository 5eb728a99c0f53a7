#include "server/execution/database_user_jobs.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/values/database_user_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/job_payload.h"
#include "shared/api/provider_types.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QUuid userToRemoveIn(const api::Job &job)
{
    return api::jobPayloadFrom(job.payload).value().databaseUserId;
}

AuditEvent databaseUserEvent(Transaction &tx, const QString &action, const QUuid &accessId,
                             const QJsonObject &metadata)
{
    return decisionEvent(action, storage::requests::find(tx, accessId).value(), metadata);
}

Result<MaybeAudited<bool>> recordNewUser(Transaction &tx, const api::Job &job,
                                         const ReportedLease &lease)
{
    if (lease.username.isEmpty() || lease.seconds < 1)
        return failure(ErrorCode::InvalidField,
                       u"A read must report “username”, and at least 1 in “seconds”."_s);
    // Without a store, the job that later revokes the lease couldn't be routed to an agent.
    if (!job.storeId)
        return failure(ErrorCode::WrongState,
                       u"An agent must report its stores before it creates database users."_s);
    const QUuid requestId = job.requestId.value();
    const QUuid claimId = job.claimId.value();
    if (storage::database_users::leaseOfClaim(tx, requestId, claimId))
        return failure(ErrorCode::WrongState,
                       u"This claim has already created another database user."_s);
    const storage::ClaimedAccess access = storage::database_users::accessOfJob(tx, job.id);
    if (lease.seconds > access.secondsLeft)
        return failure(ErrorCode::InvalidValue, u"The database user would outlive its access."_s,
                       u"/seconds"_s);
    storage::database_users::lockAccess(tx, access.id);
    const int otherUsers = storage::database_users::countUnremoved(tx, access.id);
    if (const auto room = domain::checkRoomForDatabaseUser(otherUsers); !room)
        return failure(room);

    const core::Timestamp end = storage::database_users::insert(
        tx, {.requestId = requestId,
             .accessId = access.id,
             .claimId = claimId,
             .storeId = *job.storeId,
             .username = lease.username,
             .leaseId = lease.leaseId,
             .issuer = lease.issuer,
             .seconds = lease.seconds,
             .leadSeconds = domain::removalLeadSeconds(lease.seconds, otherUsers)});
    storage::jobs::markUsed(tx, job.id);
    // Discard any values from an earlier claim, since they belong to a different database user.
    storage::wraps::supersede(tx, requestId, api::databaseUserKeys());
    return MaybeAudited<bool>{
        .value = true,
        .events = {databaseUserEvent(tx, u"database_user.create"_s, access.id,
                                     {{u"username"_s, lease.username},
                                      {u"lease"_s, lease.leaseId},
                                      {u"ends_at"_s, QString::fromLatin1(core::toTextTn(end))},
                                      {u"job_id"_s, core::toText(job.id)}})}};
}

} // namespace

bool isDatabaseUserRead(const api::Job &job)
{
    return job.type == api::JobType::Read &&
           api::factsOf(job.payload.value("target_provider_type"_L1).toString())
               .createsDatabaseUsers;
}

void addDatabaseUserToPayload(Transaction &tx, api::Job &job)
{
    if (!isDatabaseUserRead(job))
        return;
    const storage::ClaimedAccess access = storage::database_users::accessOfJob(tx, job.id);
    api::JobPayload payload = api::jobPayloadFrom(job.payload).value();
    payload.databaseUser = api::RequestedDatabaseUser{
        .name = domain::databaseUserLabel(access.requesterEmail, access.id),
        .seconds = domain::leaseSecondsWithin(access.secondsLeft)};
    job.payload = api::toJson(payload);
}

bool isLeaseRecorded(Transaction &tx, const api::Job &job, const QUuid &claimId,
                     const QString &leaseId)
{
    return job.requestId &&
           storage::database_users::leaseOfClaim(tx, *job.requestId, claimId) == leaseId;
}

Result<MaybeAudited<bool>> recordLease(Transaction &tx, const api::Job &job,
                                       const ReportedLease &lease)
{
    if (isDatabaseUserRead(job))
        return recordNewUser(tx, job, lease);
    if (job.type != api::JobType::Revoke || job.payload.value("lease_id"_L1) != lease.leaseId)
        return failure(ErrorCode::WrongState, u"This job is not for that database user."_s);
    storage::database_users::markLeaseFound(tx, userToRemoveIn(job), job.claimId.value());
    return MaybeAudited<bool>{
        .value = true,
        .events = {{.action = u"job.write"_s,
                    .resource = jobResource(job.id),
                    .metadata = {{u"job_type"_s, job.type.text()}, {u"lease"_s, lease.leaseId}},
                    .correlationId = job.correlationId}}};
}

Result<void> checkUserIsRecorded(Transaction &tx, const api::Job &job,
                                 const std::optional<QUuid> &claimId)
{
    if (!isDatabaseUserRead(job) ||
        (claimId && storage::database_users::leaseOfClaim(tx, job.requestId.value(), *claimId)))
        return {};
    return failure(ErrorCode::WrongState,
                   u"Record the database user first, and send the same X-Claim-Id with its "
                   "values."_s);
}

JobOutcome withDatabaseUserChecked(Transaction &tx, const api::Job &job, const JobOutcome &outcome)
{
    if (!outcome.succeeded || !isDatabaseUserRead(job))
        return outcome;
    if (checkUserIsRecorded(tx, job, job.claimId) &&
        std::ssize(storage::wraps::listByRequest(tx, job.requestId.value())) ==
            api::databaseUserKeys().size())
        return outcome;
    return {.error = u"The agent reported success without sending a database user's name and "
                     "password."_s,
            .claimId = outcome.claimId};
}

std::vector<AuditEvent> endRemoval(Transaction &tx, const api::Job &job, const JobOutcome &outcome)
{
    const QUuid id = userToRemoveIn(job);
    // Requeuing a job clears `claimedAt`, so fall back to the job's creation time.
    const auto user = storage::database_users::lockForRemoval(
        tx, id, job.claimId, job.claimedAt.value_or(job.createdAt));
    if (!user)
        return {};
    AuditEvent event =
        databaseUserEvent(tx, u"database_user.remove"_s, user->accessId,
                          {{u"username"_s, user->username}, {u"job_id"_s, core::toText(job.id)}});
    const auto unconfirmed = [&](const QString &reason) -> std::vector<AuditEvent> {
        event.status = AuditStatus::Failure;
        event.metadata.insert(u"reason"_s, reason);
        return {event};
    };
    if (!outcome.succeeded) {
        storage::database_users::markRemovalFailed(
            tx, id,
            {.error = outcome.error,
             .retrySeconds = domain::removalRetrySeconds(user->failures + 1, user->isConfirmed)});
        // The job's own events already record every attempt, so only add an event to the request if
        // the cause is new.
        if (user->isConfirmed || (user->failures > 0 && outcome.error == user->error))
            return {};
        return unconfirmed(outcome.error);
    }
    const domain::RemovalVerdict verdict = domain::verdictOnRemoval(user->evidence);
    if (verdict == domain::RemovalVerdict::Removed) {
        storage::database_users::markRemoved(tx, id);
        return {event};
    }
    if (user->isConfirmed) {
        storage::database_users::markRemoved(tx, id);
        return {};
    }
    if (verdict == domain::RemovalVerdict::Expired) {
        storage::database_users::markExpired(tx, id);
        return unconfirmed(u"Its lease had already expired."_s);
    }
    const QString error =
        u"Vault no longer knows its lease. Someone who manages stores must check "
        "that the user is gone from the database, and then confirm the removal."_s;
    storage::database_users::markLeaseLost(tx, id, error);
    return unconfirmed(error);
}

} // namespace sb::services
