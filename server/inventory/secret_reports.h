// Processes what agents report about secrets, and detects outside changes.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_state.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/job.h"

#include <vector>

namespace sb::services {

[[nodiscard]] QString secretResource(const QUuid &id);

/// What an agent reports at the end of a job.
struct JobReport
{
    bool hasSucceeded = false;
    /// Why the job failed.
    QString error = {};
    /// For a patch: the secret before the write.
    std::optional<domain::SecretState> before = {};
    std::optional<domain::SecretState> after = {};
    /// True if `before` was inferred from a version alone. In Vault, a deleted secret has a version
    /// too.
    bool mayHaveBeenDeleted = false;
};

/// Stores an agent's listing in one transaction, and returns one ID per item, in the same order.
/// Returns OutOfScope if the agent doesn't serve the store, and InvalidField if the store name is
/// empty but the agent hasn't reported a store without a name.
[[nodiscard]] core::Result<std::vector<QUuid>> takeListing(const UnitOfWork &unitOfWork,
                                                           const domain::CallContext &call,
                                                           domain::DiscoveryReport report,
                                                           const std::optional<QUuid> &claimId);

struct TakenPatch
{
    std::vector<AuditEvent> events = {};
    /// To be stored with the request. See storage::TakenWrite.
    QString replacedDates = {};
};

/// Records the result of a successful patch. Call this after its job is finished, but before its
/// request is.
[[nodiscard]] TakenPatch takeExecutedPatch(storage::Transaction &tx, const api::Job &job,
                                           const JobReport &report);
/// Records the result of any job other than a successful patch. Call this in the transaction that
/// has just finished the job and its request.
[[nodiscard]] std::vector<AuditEvent> takeJobReport(storage::Transaction &tx, const api::Job &job,
                                                    const JobReport &report);

/// Records that the agent running this patch couldn't find a secret that was known to exist.
[[nodiscard]] std::vector<AuditEvent> takeLoss(storage::Transaction &tx, const api::Job &job);

} // namespace sb::services
