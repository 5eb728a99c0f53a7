// Audit events and audited refusals for calls about a job.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/job.h"

namespace sb::services {

[[nodiscard]] QJsonObject withDeleteFlagOfJob(const QJsonObject &metadata, const api::Job &job);
[[nodiscard]] AuditEvent eventFor(const api::Job &job, const QString &action,
                                  const QJsonObject &metadata = {});
[[nodiscard]] core::Failure refused(const api::Job &job, const QString &action, core::Error error);

/// Returns the audit action for a lost claim. Nobody is waiting for an automatic job, so such jobs
/// use a separate action that doesn't trigger alerts.
[[nodiscard]] QString lostClaimAction(const api::Job &job, const QString &action);
[[nodiscard]] core::Failure claimLost(const api::Job &job, const QString &action);

} // namespace sb::services
