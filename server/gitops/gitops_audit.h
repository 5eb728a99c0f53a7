// Audit events for ArgoCD endpoints, mappings and observations.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "shared/api/gitops.h"

namespace sb::services {

QString endpointResource(const QUuid &endpointId);

/// Returns an event with the fields of the mapping as metadata.
[[nodiscard]] AuditEvent mappingEvent(const QString &action, const api::GitopsAppMapping &mapping);

/// Returns the event `request.gitops_observation_<what>` for a request.
[[nodiscard]] AuditEvent observationEvent(const QString &what, const QUuid &requestId,
                                          const QJsonObject &metadata);

/// Returns the event `request.gitops_observation_finished`. Its status is `failure` when the
/// rollout failed.
[[nodiscard]] AuditEvent finishedEvent(const api::GitopsObservation &observation,
                                       api::PollingState state,
                                       const std::optional<api::RolloutEvidence> &evidence,
                                       const QString &reason);

} // namespace sb::services
