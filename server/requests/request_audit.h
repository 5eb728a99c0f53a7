// Audit events for requests, wraps and jobs. The correlation ID is always the ID of the request.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::services {

QString requestResource(const QUuid &requestId);
QString wrapResource(const QUuid &wrapId);

AuditEvent requestEvent(const QString &action, const QUuid &requestId, const QJsonObject &metadata);

/// Adds `deletes_secret` or `restores_secret` to the event metadata if the request is a delete or
/// restore.
QJsonObject withDeleteFlag(QJsonObject metadata, const api::AccessRequest &request);

/// Adds the store, mount, full path and environment type of the request's secret, so that an
/// exported event identifies the secret without the database.
QJsonObject withSecretLocation(QJsonObject metadata, const api::AccessRequest &request);

/// Returns an event that also records what was decided, so that an auditor doesn't have to open the
/// request.
AuditEvent decisionEvent(const QString &action, const domain::AccessRequest &request,
                         QJsonObject metadata);

/// Returns the error, marked to be audited under `action`.
[[nodiscard]] core::Failure auditedRefusal(core::Error refusal, const QString &action,
                                           const QString &resource, const QUuid &requestId);

} // namespace sb::services
