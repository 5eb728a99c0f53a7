// What is lost when a series of changes removes objects.
#pragma once

#include "shared/api/dry_run.h"
#include "shared/api/policy_tie.h"

namespace sb::api {

struct AccessLoss
{
    static constexpr QLatin1StringView schemaName{"AccessLoss"};

    /// A human-readable description that names the first few holders. Format it with
    /// `withGrantEnds`.
    QString text = {};
    /// Empty if the loss is about monitoring or a GitOps mapping.
    QString role = {};
    /// The users' email addresses. Both lists are empty if the caller may not see who holds a role.
    QStringList users = {};
    QStringList groups = {};
    /// True if they keep the role, but lose one of its grants or permissions.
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

/// The complete response to a dry run.
struct DryRunWithLosses : DryRun
{
    /// Present only if `effect` is present and at least one call deletes something, edits a role or
    /// sets a project's status.
    std::optional<std::vector<AccessLoss>> losses = {};
    /// The ties that would exist after the calls. Present only along with `findings`, and only if
    /// the client sent `Prefer: policy-ties`.
    std::optional<std::vector<PolicyTie>> policyTies = {};

    static constexpr auto fields()
    {
        return DryRun::fields().with(
            field("losses", &DryRunWithLosses::losses).readableIfSet(),
            field("policy_ties", &DryRunWithLosses::policyTies).readableIfSet());
    }
};

} // namespace sb::api
