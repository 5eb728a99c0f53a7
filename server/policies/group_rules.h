// User-facing descriptions of approver groups. The database decides whether a request has all its
// approvals (sb_has_approvals).
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// A set of groups. Bit n stands for the group at index n.
using GroupSet = unsigned;

/// The maximum number of names that a response lists for one group.
inline constexpr int maxNamedOfGroup = 8;

/// One of a request's approver groups, as counted by the database.
struct GroupCount
{
    api::ApproverGroup group = {};
    /// The number of approvals from its members. Some of them may be needed for another group.
    int approvals = 0;
    /// The sorted names of some members who can still vote, or of all of them if the group is
    /// unreachable.
    QStringList people = {};
};

/// The result of the SQL function sb_quorum.
struct QuorumCount
{
    std::vector<GroupCount> groups = {};
    int missing = 0;
    /// Groups from which one more approval would reduce `missing`.
    GroupSet open = 0;
    /// Groups that, taken together, have too few distinct people to reach their quorum.
    GroupSet unreachable = 0;
};

[[nodiscard]] api::Quorum quorumOf(const QuorumCount &count, bool isPending);

/// Sets the request's quorum. Also sets its approval counts, so that clients that don't know about
/// groups still get correct numbers.
void setQuorum(api::AccessRequest &request, api::Quorum quorum);

/// Sets `groupName` on each vote that counts toward a group. `sets` contains each voter's groups,
/// and is empty if there's only one group.
void nameGroupsOfVotes(api::ApproverGroups groups, std::vector<GroupSet> sets,
                       std::vector<api::Approval> &votes);

/// Someone who can approve for one or more groups.
struct GroupMember
{
    QString name = {};
    GroupSet groups = 0;
};

/// Explains why `people` can never give all the approvals that the groups need, listing their names
/// and suggesting a fix. Returns an empty string if they can. This is meant for policies, where
/// there's no request for the database to evaluate.
[[nodiscard]] QString shortageOf(const api::ApproverGroups &groups,
                                 const std::vector<GroupMember> &people);

} // namespace sb::domain
