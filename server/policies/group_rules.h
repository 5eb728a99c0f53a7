// What people are told about groups of approvers. The database decides whether a request is
// complete (sb_has_approvals).
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// A set of groups. Bit n stands for the group at index n.
using GroupSet = unsigned;

/// Most names that an answer has for one group.
inline constexpr int maxNamedOfGroup = 8;

/// A group of a request, as the database sees it.
struct GroupCount
{
    api::ApproverGroup group = {};
    /// Approvals from its members. They may be needed for another group.
    int approvals = 0;
    /// Names of some who can still vote, sorted. All of them if the group is unreachable.
    QStringList people = {};
};

/// The result of the SQL function sb_quorum.
struct QuorumCount
{
    std::vector<GroupCount> groups = {};
    int missing = 0;
    /// Groups from which one more approval would reduce `missing`.
    GroupSet open = 0;
    /// Groups that have too few different people together.
    GroupSet unreachable = 0;
};

[[nodiscard]] api::Quorum quorumOf(const QuorumCount &count, bool isPending);

/// Also sets the numbers of the request, so that programs that know no groups count rightly.
void setQuorum(api::AccessRequest &request, api::Quorum quorum);

/// Sets `groupName` of each vote that a group needs. `sets` has the groups of each voter, or
/// nothing if there is only one group.
void nameGroupsOfVotes(api::ApproverGroups groups, std::vector<GroupSet> sets,
                       std::vector<api::Approval> &votes);

/// Somebody who can approve for some groups.
struct GroupMember
{
    QString name = {};
    GroupSet groups = 0;
};

/// Returns why `people` can never complete the groups, with their names and a way out. Empty if
/// they can. This is for policies, which have no request that the database could count for.
[[nodiscard]] QString shortageOf(const api::ApproverGroups &groups,
                                 const std::vector<GroupMember> &people);

} // namespace sb::domain
