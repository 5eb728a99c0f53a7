#include "shared/api/quorum.h"

#include "shared/core/wording.h"

#include <algorithm>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

/// Returns `2 approvals from “team”`, or `2 approvals` for a group without a role.
QString approvalsFromText(int count, const QString &roleName)
{
    const QString approvals = count == 1 ? u"1 approval"_s : u"%1 approvals"_s.arg(count);
    return roleName.isEmpty() ? approvals : u"%1 from %2"_s.arg(approvals, core::quoted(roleName));
}

QString groupLine(const GroupVotes &group, bool isPending)
{
    const QString approvals = approvalsFromText(group.minApprovers, group.roleName);
    if (!group.isOpen)
        return u"Has "_s + approvals;
    if (!isPending)
        return u"Needed "_s + approvals;
    if (group.approvers.isEmpty())
        return u"Needs %1. No one can approve"_s.arg(approvals);
    return u"Needs %1. Eligible approvers: %2%3"_s.arg(approvals, group.approvers.join(u", "_s),
                                                       group.hasMoreApprovers ? u" and others"_s
                                                                              : QString());
}

} // namespace

QString groupName(const QString &roleName)
{
    return roleName.isEmpty() ? u"any approver"_s : core::quoted(roleName);
}

QString groupsText(const ApproverGroups &groups)
{
    QStringList shares;
    for (const ApproverGroup &group : groups) {
        const QString approvers =
            group.minApprovers == 1 ? u"1 approver"_s : u"%1 approvers"_s.arg(group.minApprovers);
        shares.append(group.roleName.isEmpty()
                          ? approvers
                          : approvalsFromText(group.minApprovers, group.roleName));
    }
    return core::enumeration(shares);
}

QStringList groupLines(const Quorum &quorum, bool isPending)
{
    QStringList lines;
    for (const GroupVotes &group : quorum.groups)
        lines.append(groupLine(group, isPending));
    return lines;
}

QString fromOpenGroups(const std::optional<Quorum> &quorum)
{
    return quorum && !quorum->waitsFor.isEmpty() ? u" from "_s + quorum->waitsFor : QString();
}

bool needsCaller(const std::optional<Quorum> &quorum)
{
    return !quorum || quorum->missing == 0 ||
           std::any_of(quorum->groups.begin(), quorum->groups.end(), [](const GroupVotes &group) {
               return group.isOpen && group.includesCaller;
           });
}

} // namespace sb::api
