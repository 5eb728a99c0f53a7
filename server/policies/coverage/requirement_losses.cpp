#include "server/policies/coverage/requirement_losses.h"

#include "server/policies/ticket_rules.h"
#include "shared/api/rule_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Workflow;

namespace {

int approvalsOfRole(const Workflow &workflow, const QUuid &roleId)
{
    int count = 0;
    for (const api::ApproverGroup &group : api::groupsOf(workflow))
        count += group.roleId == roleId ? group.minApprovers : 0;
    return count;
}

/// Whether any people who satisfy `after` also satisfy `before`, whoever holds the roles.
bool keepsApprovals(const Workflow &before, const Workflow &after)
{
    const api::ApproverGroups groups = api::groupsOf(before);
    return api::approvalsNeeded(after) >= api::approvalsNeeded(before) &&
           std::ranges::all_of(groups, [&](const api::ApproverGroup &group) {
               return group.roleId.isNull() ||
                      approvalsOfRole(after, group.roleId) >= approvalsOfRole(before, group.roleId);
           });
}

QStringList lostVotes(const Workflow &before, const Workflow &after, bool isRead)
{
    QStringList losses;
    if (!keepsApprovals(before, after))
        losses.append(
            u"needs %1 instead of %2"_s.arg(api::needsText(after), api::needsText(before)));
    // The following settings make no difference if one of the workflows needs no approval.
    if (api::approvalsNeeded(before) == 0 || api::approvalsNeeded(after) == 0)
        return losses;
    if (after.allowSelfApproval && !before.allowSelfApproval)
        losses.append(u"allows self-approval"_s);
    if (after.emergencyRoleId && after.emergencyRoleId != before.emergencyRoleId)
        losses.append(
            u"lets %1 approve in an emergency"_s.arg(core::quoted(after.emergencyRoleName)));
    if (isRead && after.maxAccessSeconds > before.maxAccessSeconds)
        losses.append(u"allows a longer access"_s);
    if (isRead && api::revealTtlOf(after) > api::revealTtlOf(before))
        losses.append(u"leaves more time to reveal"_s);
    return losses;
}

} // namespace

QStringList lossesOf(const Workflow &before, const Workflow &after, api::RequestType type)
{
    if (&before == &after || before == after)
        return {};
    const bool isRead = type == api::RequestType::Read;
    QStringList losses = lostVotes(before, after, isRead);
    // A fresh login is needed to vote and to reveal. So the setting does not matter for a change
    // without approvers.
    const bool neededLogin =
        before.freshLoginSeconds > 0 && (isRead || api::approvalsNeeded(before) > 0);
    if (neededLogin &&
        (after.freshLoginSeconds == 0 || after.freshLoginSeconds > before.freshLoginSeconds))
        losses.append(u"accepts an older login"_s);
    if (needsJustification(before) && !needsJustification(after))
        losses.append(u"needs no reason"_s);
    else if (!before.justificationPattern.isEmpty() &&
             after.justificationPattern != before.justificationPattern)
        losses.append(after.justificationPattern.isEmpty() ? u"needs no ticket"_s
                                                           : u"accepts other tickets"_s);
    return losses;
}

} // namespace sb::domain
