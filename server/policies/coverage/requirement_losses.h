// Compares the requirements of two workflows. The second workflow counts as weaker unless each
// requirement provably stays or grows. So each of two workflows can be weaker than the other.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/workflow.h"

namespace sb::domain {

/// Returns the requirements that a request loses from `before` to `after`, in words that can follow
/// the name of a folder, such as `needs 1 approver instead of 2 approvers`. Channels, reminders
/// and times of waiting are no requirements.
[[nodiscard]] QStringList lossesOf(const api::Workflow &before, const api::Workflow &after,
                                   api::RequestType type);

/// What a request gains and loses when its workflow changes.
struct WorkflowComparison
{
    int approvalsBefore = 0;
    int approvalsAfter = 0;
    /// `“security” instead of “leads”`, if approvals move from one role to another.
    QString differentApprovers = {};
    /// Quoted names of the roles that no longer have to approve, if fewer roles take their place.
    QStringList droppedRoles = {};
    /// Phrases such as `ticket required`. More approvals come first.
    QStringList gains = {};
    /// Phrases that follow “allows”, such as `self-approval`. They don't include fewer approvals.
    QStringList allowances = {};
    /// False if nothing is lost, if only the approvers differ, or if gains offset the losses:
    ///
    /// - Nothing offsets fewer approvals, fewer approving roles, self-approval, or opening a role's
    ///   approval to anybody.
    /// - More approvals offset all other losses, and nothing else offsets a new emergency role.
    /// - Otherwise there must be at least as many gains as losses.
    bool isRealLoss = false;

    [[nodiscard]] bool isOnlyLoss() const
    {
        return gains.isEmpty() && differentApprovers.isEmpty();
    }
};

[[nodiscard]] WorkflowComparison
compareWorkflows(const api::Workflow &before, const api::Workflow &after, api::RequestType type);

/// Returns `Stricter: 2 approvals instead of 1. Also allows: longer access.` A `scope` such as
/// `reads` appears in parentheses after each label.
[[nodiscard]] QString comparisonText(const WorkflowComparison &comparison,
                                     const QString &scope = {});

} // namespace sb::domain
