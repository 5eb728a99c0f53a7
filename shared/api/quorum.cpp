#include "shared/api/quorum.h"

#include "shared/core/wording.h"

#include <algorithm>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

QString shareText(int minApprovers, const QString &roleName)
{
    if (roleName.isEmpty())
        return minApprovers == 1 ? u"1 approver"_s : u"%1 approvers"_s.arg(minApprovers);
    return u"%1 of %2"_s.arg(QString::number(minApprovers), core::quoted(roleName));
}

QString stateOf(const GroupVotes &group, bool isPending)
{
    if (!group.isOpen)
        return u"complete"_s;
    if (!isPending)
        return u"incomplete"_s;
    if (group.approvers.isEmpty())
        return u"pending. No one can approve"_s;
    return u"pending. Eligible approvers: "_s + group.approvers.join(u", "_s) +
           (group.hasMoreApprovers ? u" and others"_s : QString());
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
        if (group.roleName.isEmpty())
            shares.append(shareText(group.minApprovers, group.roleName));
        else
            shares.append(
                (group.minApprovers == 1 ? u"%1 approval from %2"_s : u"%1 approvals from %2"_s)
                    .arg(QString::number(group.minApprovers), core::quoted(group.roleName)));
    }
    return core::enumeration(shares);
}

QStringList groupLines(const Quorum &quorum, bool isPending)
{
    QStringList lines;
    for (const GroupVotes &group : quorum.groups)
        lines.append(shareText(group.minApprovers, group.roleName) + u": "_s +
                     stateOf(group, isPending));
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
