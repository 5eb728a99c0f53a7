// Approver groups, such as one for the team and one for security, and the progress of their votes.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// The limit doesn't count the first group, which is defined by `min_approvers` and
/// `approver_role_id`.
inline constexpr std::size_t maxFurtherGroups = 2;
inline constexpr int maxApprovers = 1000;

/// Requires a number of approvals from people with a given role.
struct ApproverGroup
{
    /// Null if this is the first group and it includes everyone who may approve.
    QUuid roleId = {};
    /// Set only by the server.
    QString roleName = {};
    int minApprovers = 1;

    bool operator==(const ApproverGroup &) const = default;

    static constexpr QLatin1StringView schemaName{"ApproverGroup"};
    /// The whole list is stored in a single jsonb column.
    static constexpr bool isStoredAsJson = true;

    static constexpr auto fields()
    {
        using G = ApproverGroup;
        return FieldList{field("role_id", &G::roleId).readable().requiredToCreate(),
                         field("role_name", &G::roleName).readableIfSet(),
                         field("min_approvers", &G::minApprovers).readable().requiredToCreate()};
    }
};

using ApproverGroups = std::vector<ApproverGroup>;

/// Returns all approver groups of a workflow, or of a request's snapshot of one.
template <typename Rules> ApproverGroups groupsOf(const Rules &rules)
{
    ApproverGroups groups{{.roleId = rules.approverRoleId.value_or(QUuid()),
                           .roleName = rules.approverRoleName,
                           .minApprovers = rules.minApprovers}};
    groups.append_range(rules.furtherGroups);
    return groups;
}

/// Returns the number of different people who must approve.
template <typename Rules> int approvalsNeeded(const Rules &rules)
{
    int needed = rules.minApprovers;
    for (const ApproverGroup &group : rules.furtherGroups)
        needed += group.minApprovers;
    return needed;
}

struct GroupVotes
{
    int minApprovers = 1;
    /// Null if the group includes everyone who may approve.
    QUuid roleId = {};
    QString roleName = {};
    /// True if another approval from this group would bring the request closer to being approved.
    bool isOpen = false;
    /// True if the caller has the group's role for this request.
    bool includesCaller = false;
    /// The names of the people who can still approve. Set only for an open group of a pending
    /// request.
    QStringList approvers = {};
    bool hasMoreApprovers = false;

    bool operator==(const GroupVotes &) const = default;

    static constexpr QLatin1StringView schemaName{"GroupVotes"};

    static constexpr auto fields()
    {
        using G = GroupVotes;
        return FieldList{field("min_approvers", &G::minApprovers).readable(),
                         field("role_id", &G::roleId).readableIfSet(),
                         field("role_name", &G::roleName).readableIfSet(),
                         field("is_open", &G::isOpen).readable(),
                         field("includes_caller", &G::includesCaller).readable(),
                         field("approvers", &G::approvers).readable(),
                         field("has_more_approvers", &G::hasMoreApprovers).readable()};
    }
};

/// The votes on a request with several groups.
struct Quorum
{
    std::vector<GroupVotes> groups = {};
    /// The minimum number of approvals that are still needed.
    int missing = 0;
    /// The open groups of a pending request as text, such as `“team” and “security”`.
    QString waitsFor = {};
    /// Set if too few people can approve. Describes the groups, their members and how to fix the
    /// problem.
    QString warning = {};

    bool operator==(const Quorum &) const = default;

    static constexpr QLatin1StringView schemaName{"Quorum"};

    static constexpr auto fields()
    {
        return FieldList{field("groups", &Quorum::groups).readable(),
                         field("missing", &Quorum::missing).readable(),
                         field("waits_for", &Quorum::waitsFor).readableIfSet(),
                         field("warning", &Quorum::warning).readableIfSet()};
    }
};

/// A user who may vote now.
struct EligibleApprover
{
    QUuid userId = {};
    QString displayName = {};
    /// Role that grants them secret.approve.
    QString viaRole = {};

    bool operator==(const EligibleApprover &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("user_id", &EligibleApprover::userId).readable(),
                         field("display_name", &EligibleApprover::displayName).readable(),
                         field("via_role", &EligibleApprover::viaRole).readable()};
    }
};

/// The people who can still approve a pending request that has only one approver group.
struct PossibleApprovers
{
    /// Sorted by name.
    std::vector<EligibleApprover> people = {};
    /// Empty if the workflow asks for no role.
    QString roleName = {};

    bool operator==(const PossibleApprovers &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("people", &PossibleApprovers::people).readable(),
                         field("role_name", &PossibleApprovers::roleName).readableIfSet()};
    }
};

/// Returns `“security”`, or `any approver` for a group without a role.
[[nodiscard]] QString groupName(const QString &roleName);
/// Returns e.g. `1 approval from “team” and 2 approvals from “security”`.
[[nodiscard]] QString groupsText(const ApproverGroups &groups);
/// Returns one line for each group, such as `Needs 1 approval from “security”. Eligible approvers:
/// Ana, Ben`.
[[nodiscard]] QStringList groupLines(const Quorum &quorum, bool isPending);
/// Returns e.g. ` from “security”`, to be appended to `1 more approval is needed`. Empty if the
/// request has only one approver group.
[[nodiscard]] QString fromOpenGroups(const std::optional<Quorum> &quorum);
/// Returns false if all of the caller's groups are already satisfied, so their approval wouldn't
/// change anything.
[[nodiscard]] bool needsCaller(const std::optional<Quorum> &quorum);

} // namespace sb::api
