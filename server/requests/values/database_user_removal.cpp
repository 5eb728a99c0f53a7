#include "server/requests/values/database_user_removal.h"

#include "server/agents/job_repository.h"
#include "server/requests/key_rules.h"
#include "server/requests/query/request_query.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_visibility.h"
#include "server/requests/values/database_user_repository.h"
#include "shared/api/job_payload.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using storage::Transaction;

namespace {

api::Job removalJobFor(const storage::UserToRemove &user)
{
    api::Job job{.id = QUuid::createUuid(),
                 .type = api::JobType::Revoke,
                 .agentScope = {{u"provider"_s, user.providerType}},
                 .scopeProvider = user.providerType,
                 .storeId = user.storeId,
                 .payload = api::toJson(api::JobPayload{.providerType = user.providerType,
                                                        .clusterName = user.storeName,
                                                        .databaseUserId = user.id,
                                                        .leaseId = user.leaseId,
                                                        .issuer = user.issuer}),
                 .correlationId = user.accessId};
    // Once the removal is confirmed, use a separate correlation ID so that further attempts don't
    // clutter the request's timeline.
    if (user.isConfirmed)
        job.correlationId = job.id;
    if (!user.storeName.isEmpty()) {
        job.scopeCluster = user.storeName;
        job.agentScope.insert(u"cluster_name"_s, user.storeName);
    }
    return job;
}

std::vector<AuditEvent> queueRemovals(Transaction &tx, const std::optional<QUuid> &accessId,
                                      int limit)
{
    std::vector<AuditEvent> events;
    for (const storage::UserToRemove &user :
         storage::database_users::startRemovals(tx, accessId, limit)) {
        const api::Job job = removalJobFor(user);
        if (storage::jobs::insertScheduled(
                tx, job,
                {.target = user.jobTarget,
                 .requiredAbility = api::databaseUsersAbility.toString()}))
            events.push_back({.action = u"job.enqueue"_s,
                              .resource = jobResource(job.id),
                              .metadata = {{u"job_type"_s, job.type.text()}},
                              .correlationId = job.correlationId});
    }
    return events;
}

} // namespace

std::vector<AuditEvent> queueRemovalsOfAccess(Transaction &tx, const QUuid &accessId)
{
    return queueRemovals(tx, accessId, domain::maxDatabaseUsers);
}

int queueDueRemovals(const UnitOfWork &unitOfWork, const domain::CallContext &system, int limit)
{
    const auto queue = [limit](Transaction &tx) -> core::Result<MaybeAudited<int>> {
        std::vector<AuditEvent> events = queueRemovals(tx, std::nullopt, limit);
        const int count = static_cast<int>(events.size());
        return MaybeAudited<int>{.value = count, .events = std::move(events)};
    };
    return unitOfWork.write(system, queue).value();
}

core::Result<domain::AccessRequest> confirmRemoval(const UnitOfWork &unitOfWork,
                                                   const RequestQuery &query,
                                                   const domain::CallContext &call,
                                                   const QUuid &requestId,
                                                   const RemovalConfirmation &confirmation)
{
    static const QString action = u"database_user.confirm_removal"_s;
    if (const auto readable = domain::checkJustification(confirmation.reason, true, u"/reason"_s);
        !readable)
        return core::failure(readable);
    return unitOfWork.write(
        call, [&](Transaction &tx) -> core::Result<Audited<domain::AccessRequest>> {
            const auto request = ifVisible(storage::requests::find(tx, requestId), call.actor);
            if (!request)
                return core::failure(request);
            const QUuid accessId = request->accessRequestId.value_or(requestId);
            storage::database_users::lockUnremoved(tx, accessId);
            const auto users = domain::selectUsersToConfirm(
                storage::database_users::listByAccess(tx, accessId), confirmation.usernames);
            if (!users)
                return auditedRefusal(users.error(), action, requestResource(requestId), requestId);
            const domain::AccessRequest first = storage::requests::find(tx, accessId).value();
            std::vector<AuditEvent> events;
            for (const domain::DatabaseUser &user : *users) {
                storage::database_users::confirmRemoval(tx, user.id, call.actor.id);
                events.push_back(decisionEvent(
                    action, first,
                    {{u"username"_s, user.username}, {u"reason"_s, confirmation.reason}}));
            }
            auto details = query.details(tx, call, requestId);
            if (!details)
                return core::failure(details);
            return Audited<domain::AccessRequest>(std::move(*details), std::move(events));
        });
}

} // namespace sb::services
