// Describes the rules that apply to a folder once it's protected, and any objections to saving
// them.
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
    /// Has no policy if the folder has joined the production rule.
    const storage::MadeObjects &made;
    /// The approvers of this call, without scopes.
    const std::vector<domain::FolderGrant> &holders;
    const std::vector<domain::FolderGrant> &formerGrants;
};

/// Completes a response whose steps and effect are already set.
void describeProtection(storage::Transaction &tx, const domain::CallContext &call,
                        const ProtectionOutcome &outcome, api::Protection &response);

/// Returns why an object must not be touched, given its revision in MadeObjects: `was changed
/// manually` or `has custom settings`.
[[nodiscard]] QString editedPhrase(qint64 recordedRevision);

/// Adds a note that is also a warning, so that clients don't collapse it.
void addProtectionWarning(api::Protection &response, const QString &text);

} // namespace sb::services
