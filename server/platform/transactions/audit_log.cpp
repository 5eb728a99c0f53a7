#include "server/platform/transactions/audit_log.h"

#include "server/platform/transactions/audit_event_repository.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <vector>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

/// Returns whether the error is sent with status 403.
bool isForbidden(core::ErrorCode code)
{
    switch (code) {
    case core::ErrorCode::MissingPermission:
    case core::ErrorCode::IdentityMismatch:
    case core::ErrorCode::OutOfScope:
    case core::ErrorCode::Escalation:
    case core::ErrorCode::PasswordChangeRequired:
    case core::ErrorCode::SecondFactorSetupRequired:
    case core::ErrorCode::SelfApproval:
    case core::ErrorCode::NotEligible:
    case core::ErrorCode::NotInLock:
    case core::ErrorCode::Forbidden:
        return true;
    default:
        return false;
    }
}

/// For a call with an API token, the actor is still the token's owner, so we record the token in
/// the metadata.
QJsonObject metadataOf(const domain::CallContext &call, const AuditEvent &event)
{
    QJsonObject metadata = event.metadata;
    if (call.actor.tokenId && !event.actor) {
        metadata.insert(u"token_id"_s, core::toText(*call.actor.tokenId));
        metadata.insert(u"token_name"_s, call.actor.tokenName);
    }
    return metadata;
}

/// Rows that this thread has written in the current transaction.
thread_local std::vector<WrittenRow> appended;

} // namespace

QString jobResource(const QUuid &jobId)
{
    return u"job:"_s + jobId.toString(QUuid::WithoutBraces);
}

QString userResource(const QUuid &userId)
{
    return u"user:"_s + core::toText(userId);
}

std::vector<api::AuditEvent> AuditLog::rowsOf(const domain::CallContext &call,
                                              std::span<const AuditEvent> events) const
{
    std::vector<api::AuditEvent> rows;
    rows.reserve(events.size());
    for (const AuditEvent &event : events) {
        rows.push_back({.actor = event.actor.value_or(call.actor.actor()),
                        .action = event.action,
                        .resource = event.resource,
                        .status = event.status,
                        .correlationId = event.correlationId.value_or(call.correlationId),
                        .metadata = metadataOf(call, event),
                        .requestId = call.requestId,
                        .callId = call.id});
        if (m_observer)
            appended.push_back({.actor = rows.back().actor,
                                .action = event.action,
                                .resource = event.resource,
                                .metadata = event.metadata,
                                .status = event.status,
                                .decidedAfter = event.decidedAfter});
    }
    return rows;
}

core::Result<void> AuditLog::append(storage::Transaction &tx, const domain::CallContext &call,
                                    std::span<const AuditEvent> events) const
{
    const auto rows = rowsOf(call, events);
    if (tx.isCallerRead() || !hasLogin(call.actor)) {
        storage::audit_events::insert(tx, rows);
        return {};
    }
    return checkRightsKept(call.actor,
                           storage::audit_events::insertAndFindRights(tx, rows, call.actor));
}

void AuditLog::announce() const
{
    for (const WrittenRow &row : appended)
        m_observer->written(row);
    appended.clear();
}

void AuditLog::forget() const
{
    appended.clear();
}

void AuditLog::appendRefusal(const storage::Database &database, const domain::CallContext &call,
                             const core::Error &refusal) const
{
    if (refusal.audited || (refusal.auditAction.isEmpty() && !isForbidden(refusal.code)))
        return;
    const bool isNamed = call.actor.kind != domain::IdentityKind::Anonymous;
    const auto room = m_refusals.take(isNamed ? call.actor.actor() : call.peerAddress);
    if (!room.isAdmitted)
        return;
    const QString code = core::errorCodeName(refusal.code).toString();
    AuditEvent event{.action = refusal.auditAction.isEmpty() ? code : refusal.auditAction,
                     .resource = refusal.auditResource,
                     .metadata = {{u"error"_s, code}, {u"reason"_s, core::textOf(refusal)}},
                     .status = AuditStatus::Denied,
                     .correlationId = refusal.auditCorrelation};
    if (event.resource.isEmpty())
        event.resource = call.actor.actor();
    if (room.remaining == 0)
        event.metadata.insert(u"further_rows_omitted"_s, true);
    appendAlone(database, call, event);
}

void AuditLog::appendAlone(const storage::Database &database, const domain::CallContext &call,
                           const AuditEvent &event) const
{
    storage::Transaction tx(database.connection());
    forget();
    storage::audit_events::insert(tx, rowsOf(call, {&event, 1}));
    tx.commit();
    announce();
}

} // namespace sb::services
