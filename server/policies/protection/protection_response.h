// Says what holds for a folder once it is protected, and what speaks against saving that.
#pragma once

#include "server/policies/protection/protection_plan.h"
#include "server/policies/protection/protection_repository.h"

namespace sb::services {

struct ProtectionOutcome
{
    const api::ProtectionInput &input;
    const domain::ProtectedFolder &folder;
    const domain::FolderOwner &owner;
    const domain::RuleSet &before;
    /// Without a policy if the folder has joined the rule for production.
    const storage::MadeObjects &made;
    /// The approvers of this call, without scopes.
    const std::vector<domain::FolderGrant> &holders;
    const std::vector<domain::FolderGrant> &formerGrants;
};

/// Completes a response whose steps and effect are already set.
void describeProtection(storage::Transaction &tx, const domain::CallContext &call,
                        const ProtectionOutcome &outcome, api::Protection &response);

/// Says why an object is off limits, given its revision in MadeObjects: `was changed by hand`.
[[nodiscard]] QString editedPhrase(qint64 recordedRevision);

/// Adds a note that clients do not fold away.
void addProtectionWarning(api::Protection &response, const QString &text);

} // namespace sb::services
