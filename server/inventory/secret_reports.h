// Takes what agents tell about secrets, and notices changes outside the broker.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_state.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/job.h"

#include <vector>

namespace sb::services {

[[nodiscard]] QString secretResource(const QUuid &id);

/// What an agent tells at the end of a job.
struct JobReport
{
    bool hasSucceeded = false;
    /// Why it has failed.
    QString error = {};
    /// For a patch: the secret before the write.
    std::optional<domain::SecretState> before = {};
    std::optional<domain::SecretState> after = {};
    /// `before` follows from a version alone, which a deleted secret of Vault has, too.
    bool mayHaveBeenDeleted = false;
};

/// Stores the listing of an agent in one transaction. Returns one ID per item, in the order of the
/// items. Returns OutOfScope when the agent does not serve the store, and
/// InvalidValue for an empty name if the agent has reported no store without one.
[[nodiscard]] core::Result<std::vector<QUuid>> takeListing(const UnitOfWork &unitOfWork,
                                                           const domain::CallContext &call,
                                                           domain::DiscoveryReport report,
                                                           const std::optional<QUuid> &claimId);

struct TakenPatch
{
    std::vector<AuditEvent> events = {};
    /// The request keeps these (storage::TakenWrite).
    QString replacedDates = {};
};

/// Takes the end of a patch that has succeeded, between the end of its job and that of its request.
[[nodiscard]] TakenPatch takeExecutedPatch(storage::Transaction &tx, const api::Job &job,
                                           const JobReport &report);
/// Takes the end of any other job, in the transaction that has just ended the job and its request.
[[nodiscard]] std::vector<AuditEvent> takeJobReport(storage::Transaction &tx, const api::Job &job,
                                                    const JobReport &report);

/// The agent that holds this patch has not found a secret that was known to exist.
[[nodiscard]] std::vector<AuditEvent> takeLoss(storage::Transaction &tx, const api::Job &job);

} // namespace sb::services
