// Compares the requirements of two workflows. The second one counts as weaker unless every
// requirement provably stays the same or gets stricter. Two workflows can therefore each be weaker
// than the other.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/workflow.h"

namespace sb::domain {

/// Returns the requirements that a request loses from `before` to `after`, as phrases that can
/// follow a folder name, such as `needs 1 approver instead of 2 approvers`. Channels, reminders and
/// waiting times don't count as requirements.
[[nodiscard]] QStringList lossesOf(const api::Workflow &before, const api::Workflow &after,
                                   api::RequestType type);

/// Returns the plain keys in `after` that aren't in `before`. Each is a loss for the secrets whose
/// reads use the workflow, and no gain offsets it. lossesOf() leaves them out, because they don't
/// change what a request needs: hiding a key again must not invalidate pending requests.
[[nodiscard]] QStringList addedPlainKeys(const QStringList &before, const QStringList &after);

/// What a request gains and loses when its workflow changes.
struct WorkflowComparison
{
    int approvalsBefore = 0;
    int approvalsAfter = 0;
    /// A phrase like `“security” instead of “leads”`, if approvals move from one role to another.
    QString differentApprovers = {};
    /// Quoted names of the roles that no longer have to approve, if fewer roles take their place.
    QStringList droppedRoles = {};
    /// Phrases such as `ticket required`. An increase in approvals is listed first.
    QStringList gains = {};
    /// Phrases that can follow “allows”, such as `self-approval`. A decrease in approvals isn't
    /// listed here.
    QStringList allowances = {};
    /// False if nothing is lost, if only the approvers differ, or if gains offset the losses:
    ///
    /// - Nothing offsets fewer approvals, fewer approving roles, self-approval, or letting anyone
    ///   give an approval that needed a role.
    /// - More approvals offset all other losses. They are the only gain that offsets a new
    ///   emergency role.
    /// - Otherwise there must be at least as many gains as losses.
    bool isRealLoss = false;

    [[nodiscard]] bool isOnlyLoss() const
    {
        return gains.isEmpty() && differentApprovers.isEmpty();
    }
};

[[nodiscard]] WorkflowComparison
compareWorkflows(const api::Workflow &before, const api::Workflow &after, api::RequestType type);

/// Returns text like `Stricter: 2 approvals instead of 1. Also allows: longer access.` A `scope`
/// such as `reads` appears in parentheses after each label.
[[nodiscard]] QString comparisonText(const WorkflowComparison &comparison,
                                     const QString &scope = {});

} // namespace sb::domain
