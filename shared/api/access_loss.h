// What goes with the objects that a series of changes removes.
#pragma once

#include "shared/api/dry_run.h"
#include "shared/api/policy_tie.h"

namespace sb::api {

struct AccessLoss
{
    static constexpr QLatin1StringView schemaName{"AccessLoss"};

    /// Says all of this to people, with the first few holders. Show it with `withGrantEnds`.
    QString text = {};
    /// Empty if a watch or a GitOps mapping is concerned.
    QString role = {};
    /// Addresses. Both lists are empty for a caller who may not know who holds a role.
    QStringList users = {};
    QStringList groups = {};
    /// They still hold the role, but lose one of its grants or permissions.
    bool isKept = false;

    static constexpr auto fields()
    {
        return FieldList{field("text", &AccessLoss::text).readable(),
                         field("role", &AccessLoss::role).readableIfSet(),
                         field("users", &AccessLoss::users).readable(),
                         field("groups", &AccessLoss::groups).readable(),
                         field("is_kept", &AccessLoss::isKept).readable()};
    }
};

/// The whole answer to a dry run.
struct DryRunWithLosses : DryRun
{
    /// Absent without `effect`, and unless a call deletes something, edits a role or sets a
    /// project's status.
    std::optional<std::vector<AccessLoss>> losses = {};
    /// After the calls. Present only with `findings` and `Prefer: policy-ties`.
    std::optional<std::vector<PolicyTie>> policyTies = {};

    static constexpr auto fields()
    {
        return DryRun::fields().with(
            field("losses", &DryRunWithLosses::losses).readableIfSet(),
            field("policy_ties", &DryRunWithLosses::policyTies).readableIfSet());
    }
};

} // namespace sb::api
