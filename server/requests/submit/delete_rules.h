// Which secrets can be deleted, and which rules apply to a delete and its restore.
#pragma once

#include "server/inventory/secret_state.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns InvalidValue if a new delete or restore sets a field that it must not have.
[[nodiscard]] core::Result<void> checkMembersOfDelete(const api::AccessRequest &request,
                                                      bool hasValues);

/// Why a locked secret can be neither deleted nor restored.
inline constexpr QStringView lockForbidsDelete =
    u"This secret is locked, and signed orders cannot delete or restore secrets. Ask the agent's "
    u"operator to do it directly in the store.";

struct DeleteFacts
{
    QString providerType = {};
    bool isLocked = false;
    api::SecretState status = api::SecretState::Unknown;
    KnownVersion version = {};
    /// An agent serves the secret's store. That agent may be offline.
    bool hasAgent = false;
    /// An agent of the secret's store can run the job. That agent may be offline.
    bool hasAbleAgent = false;
};

/// Returns WrongState if the secret cannot be deleted. The message says why, and what to do
/// instead.
[[nodiscard]] core::Result<void> checkCanBeDeleted(const DeleteFacts &secret);

/// Pins a new delete to the version that its voters will see, and removes the emergency role from
/// its snapshot. The snapshot must already contain the current workflow.
void bindDelete(AccessRequest &request, const KnownVersion &version);
/// Pins a new restore to the version that `deletion` deleted. The restore's snapshot must already
/// contain the current workflow. If that workflow is weaker than the one used for `deletion`, the
/// restore needs at least one approval.
void bindRestore(AccessRequest &restore, const AccessRequest &deletion);

/// Returns the version that an agent has deleted, or may have deleted.
[[nodiscard]] QString deletedVersionOf(const api::AccessRequest &deletion);

} // namespace sb::domain
