#include "server/policies/group_rules.h"

#include "shared/core/wording.h"

#include <algorithm>
#include <bit>
#include <limits>
#include <utility>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

template <typename Group> std::vector<Group> chosen(const std::vector<Group> &groups, GroupSet set)
{
    std::vector<Group> some;
    for (std::size_t at = 0; at < groups.size(); ++at) {
        if ((set & (1U << at)) != 0)
            some.push_back(groups[at]);
    }
    return some;
}

QString peopleText(QStringList names)
{
    if (names.isEmpty())
        return u"nobody"_s;
    names.sort();
    if (const qsizetype more = names.size() - maxNamedOfGroup; more > 0) {
        names.resize(maxNamedOfGroup);
        names.append(u"%1 more"_s.arg(more));
    }
    return u"only "_s + core::enumeration(names);
}

/// Returns text like `1 of “security”, but nobody can approve for this role.`
QString shortageText(const api::ApproverGroups &groups, const QStringList &people,
                     bool hasApprovals)
{
    return u"%1, but %2 can %3 for %4"_s.arg(
        api::groupsText(groups), peopleText(people),
        hasApprovals ? u"still approve"_s : u"approve"_s,
        groups.size() > 1 ? u"these roles. Each person counts only once."_s : u"this role."_s);
}

/// Lists the groups that the request is waiting for. They're only joined with `and` if each one
/// needs an approval. After an approval from someone in two groups, either group may be enough.
QString waitsForText(const QuorumCount &count)
{
    QStringList names;
    int certain = 0;
    for (const GroupCount &one : chosen(count.groups, count.open)) {
        names.append(api::groupName(one.group.roleName));
        certain += std::max(0, one.group.minApprovers - one.approvals);
    }
    return certain == count.missing ? core::enumeration(names) : core::alternatives(names);
}

QString warningOf(const QuorumCount &count)
{
    if (count.unreachable == 0)
        return {};
    api::ApproverGroups groups;
    QStringList people;
    bool hasApprovals = false;
    for (const GroupCount &one : chosen(count.groups, count.unreachable)) {
        groups.push_back(one.group);
        people += one.people;
        hasApprovals = hasApprovals || one.approvals > 0;
    }
    people.removeDuplicates();
    return u"Too few people can approve. The request needs %1 Ask an administrator to grant more "
           u"people the role and the secret.approve permission."_s.arg(
               shortageText(groups, people, hasApprovals));
}

} // namespace

api::Quorum quorumOf(const QuorumCount &count, bool isPending)
{
    api::Quorum quorum{.missing = count.missing};
    GroupSet flag = 1;
    for (const GroupCount &one : count.groups) {
        quorum.groups.push_back({.minApprovers = one.group.minApprovers,
                                 .roleId = one.group.roleId,
                                 .roleName = one.group.roleName,
                                 .isOpen = (count.open & flag) != 0,
                                 .approvers = one.people.mid(0, maxNamedOfGroup),
                                 .hasMoreApprovers = one.people.size() > maxNamedOfGroup});
        flag <<= 1U;
    }
    if (isPending && count.missing > 0) {
        quorum.waitsFor = waitsForText(count);
        quorum.warning = warningOf(count);
    }
    return quorum;
}

void setQuorum(api::AccessRequest &request, api::Quorum quorum)
{
    request.requiredApprovals = 0;
    for (const api::GroupVotes &group : quorum.groups)
        request.requiredApprovals += group.minApprovers;
    request.approveCount = request.requiredApprovals - quorum.missing;
    request.quorum = std::move(quorum);
}

void nameGroupsOfVotes(api::ApproverGroups groups, std::vector<GroupSet> sets,
                       std::vector<api::Approval> &votes)
{
    // Assign the voters with the fewest groups first. Each one is counted for the group that the
    // remaining voters are least able to fill.
    const auto choices = [](GroupSet set) {
        return set == 0 ? std::numeric_limits<int>::max() : std::popcount(set);
    };
    for (std::size_t round = 0; round < sets.size(); ++round) {
        const auto next = std::ranges::min_element(sets, {}, choices);
        const GroupSet own = std::exchange(*next, 0);
        api::ApproverGroup *taken = nullptr;
        auto largestGap = std::numeric_limits<std::ptrdiff_t>::min();
        for (std::size_t at = 0; at < groups.size(); ++at) {
            const auto isIn = [at](GroupSet set) { return (set & (1U << at)) != 0; };
            const auto gap = groups[at].minApprovers - std::ranges::count_if(sets, isIn);
            if (isIn(own) && groups[at].minApprovers > 0 && gap > largestGap) {
                taken = &groups[at];
                largestGap = gap;
            }
        }
        if (taken) {
            --taken->minApprovers;
            votes.at(static_cast<std::size_t>(next - sets.begin())).groupName = taken->roleName;
        }
    }
}

QString shortageOf(const api::ApproverGroups &groups, const std::vector<GroupMember> &people)
{
    QString shortage;
    qsizetype largest = 0;
    for (GroupSet set = 1; set < (1U << groups.size()); ++set) {
        const api::ApproverGroups some = chosen(groups, set);
        QStringList names;
        for (const GroupMember &person : people) {
            if ((person.groups & set) != 0)
                names.append(person.name);
        }
        qsizetype missing = -names.size();
        for (const api::ApproverGroup &group : some)
            missing += group.minApprovers;
        if (missing <= largest)
            continue;
        largest = missing;
        shortage = u"Too few people can approve. This rule needs %1 Grant more people the role and "
                   u"the secret.approve permission, or edit the rule's workflow."_s.arg(
                       shortageText(some, names, false));
    }
    return shortage;
}

} // namespace sb::domain
