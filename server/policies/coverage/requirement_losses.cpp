#include "server/policies/coverage/requirement_losses.h"

#include "server/platform/common/sentence_text.h"
#include "server/policies/ticket_rules.h"
#include "shared/api/rule_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <set>

#include <QSet>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Workflow;

namespace {

/// Returns the number of approvals that must come from this role. For a null `roleId`, returns the
/// number that any approver can give.
int approvalsOfRole(const Workflow &workflow, const QUuid &roleId)
{
    int count = 0;
    for (const api::ApproverGroup &group : api::groupsOf(workflow))
        count += group.roleId == roleId ? group.minApprovers : 0;
    return count;
}

/// Whether `after` needs at least as many approvals from each role as `before`.
bool keepsRoles(const Workflow &before, const Workflow &after)
{
    return std::ranges::all_of(api::groupsOf(before), [&](const api::ApproverGroup &group) {
        return group.roleId.isNull() ||
               approvalsOfRole(after, group.roleId) >= approvalsOfRole(before, group.roleId);
    });
}

/// Whether an approval that had to come from a role can now come from any approver.
bool opensApprovals(const Workflow &before, const Workflow &after)
{
    const int openBefore = approvalsOfRole(before, {});
    const int openAfter = approvalsOfRole(after, {});
    return openAfter > openBefore &&
           api::approvalsNeeded(after) - openAfter < api::approvalsNeeded(before) - openBefore;
}

/// A setting other than the approvals that has become less strict.
struct RelaxedSetting
{
    enum class Severity { Minor, Emergency, Severe };

    /// A phrase that can follow a folder name.
    QString loss = {};
    /// A phrase that can follow “allows”.
    QString allowance = {};
    /// Describes the reverse change, as a gain. Empty if the reverse change wouldn't be a gain,
    /// such as swapping one emergency role for another.
    QString opposite = {};
    Severity severity = Severity::Minor;
};

std::optional<RelaxedSetting> relaxedReason(const Workflow &before, const Workflow &after)
{
    const bool neededTicket = !before.justificationPattern.isEmpty();
    if (needsJustification(before) && !needsJustification(after))
        return RelaxedSetting{u"does not require a reason"_s, u"requests without a reason"_s,
                              neededTicket ? u"ticket required"_s : u"reason required"_s};
    if (!neededTicket || after.justificationPattern == before.justificationPattern)
        return std::nullopt;
    if (after.justificationPattern.isEmpty())
        return RelaxedSetting{u"does not require a ticket"_s, u"requests without a ticket"_s,
                              u"ticket required"_s};
    return RelaxedSetting{u"accepts different tickets"_s, u"different tickets"_s};
}

std::vector<RelaxedSetting> relaxedSettings(const Workflow &before, const Workflow &after,
                                            api::RequestType type)
{
    using Severity = RelaxedSetting::Severity;
    const bool isRead = type == api::RequestType::Read;
    std::vector<RelaxedSetting> found;
    // These settings make no difference if one of the workflows needs no approval.
    if (api::approvalsNeeded(before) > 0 && api::approvalsNeeded(after) > 0) {
        if (after.allowSelfApproval && !before.allowSelfApproval)
            found.push_back({u"allows self-approval"_s, u"self-approval"_s, u"no self-approval"_s,
                             Severity::Severe});
        if (after.emergencyRoleId && after.emergencyRoleId != before.emergencyRoleId) {
            const QString role = core::quoted(after.emergencyRoleName);
            found.push_back({u"lets %1 approve in an emergency"_s.arg(role),
                             u"emergency approvals by %1"_s.arg(role),
                             before.emergencyRoleId ? QString() : u"no emergency approvals"_s,
                             Severity::Emergency});
        }
        if (isRead && after.maxAccessSeconds > before.maxAccessSeconds)
            found.push_back(
                {u"allows longer access"_s, u"longer read access"_s, u"shorter read access"_s});
        if (isRead && api::revealTtlOf(after) > api::revealTtlOf(before))
            found.push_back({u"allows more time to reveal"_s, u"more time to reveal"_s,
                             u"less time to reveal"_s});
    }
    // A fresh login only applies to votes and reveals, so the setting doesn't matter for a change
    // that needs no approval.
    const bool neededLogin =
        before.freshLoginSeconds > 0 && (isRead || api::approvalsNeeded(before) > 0);
    if (neededLogin &&
        (after.freshLoginSeconds == 0 || after.freshLoginSeconds > before.freshLoginSeconds))
        found.push_back(
            {u"accepts an older login"_s, u"older logins"_s, u"more recent login required"_s});
    if (const auto reason = relaxedReason(before, after))
        found.push_back(*reason);
    return found;
}

QString approvalCountChange(const WorkflowComparison &comparison)
{
    return u"%1 instead of %2"_s.arg(
        comparison.approvalsAfter == 0 ? u"no approval"_s
                                       : countText(comparison.approvalsAfter, u"approval"_s),
        comparison.approvalsBefore == 0 ? u"none"_s : QString::number(comparison.approvalsBefore));
}

std::set<QUuid> approvingRoles(const Workflow &workflow)
{
    std::set<QUuid> roles;
    for (const api::ApproverGroup &group : api::groupsOf(workflow)) {
        if (group.minApprovers > 0)
            roles.insert(group.roleId);
    }
    return roles;
}

/// Returns the roles whose approval is no longer needed, unless at least as many other roles
/// replace them.
QStringList droppedRoleNames(const Workflow &before, const Workflow &after)
{
    std::set<QUuid> rolesBefore = approvingRoles(before);
    std::set<QUuid> rolesAfter = approvingRoles(after);
    rolesBefore.erase(QUuid());
    rolesAfter.erase(QUuid());
    QStringList names;
    if (rolesAfter.size() >= rolesBefore.size())
        return names;
    for (const api::ApproverGroup &group : api::groupsOf(before)) {
        if (rolesBefore.erase(group.roleId) > 0 && !rolesAfter.contains(group.roleId))
            names.append(core::quoted(group.roleName));
    }
    return names;
}

/// Fills in everything that depends only on who approves.
WorkflowComparison compareApprovals(const Workflow &before, const Workflow &after)
{
    WorkflowComparison comparison{.approvalsBefore = api::approvalsNeeded(before),
                                  .approvalsAfter = api::approvalsNeeded(after)};
    const bool losesRole = !keepsRoles(before, after);
    const bool gainsRole = !keepsRoles(after, before);
    if (losesRole && gainsRole) {
        comparison.droppedRoles = droppedRoleNames(before, after);
        comparison.differentApprovers =
            before.furtherGroups.empty() && after.furtherGroups.empty()
                ? u"%1 instead of %2"_s.arg(core::quoted(after.approverRoleName),
                                            core::quoted(before.approverRoleName))
                : u"%1 instead of %2"_s.arg(api::needsText(after), api::needsText(before));
    }
    const bool addsRole =
        gainsRole && !losesRole && approvingRoles(before) != approvingRoles(after);
    if (comparison.approvalsAfter > comparison.approvalsBefore)
        comparison.gains.append(approvalCountChange(comparison) +
                                (addsRole ? u" (%1)"_s.arg(api::needsText(after)) : QString()));
    else if (gainsRole && !losesRole)
        comparison.gains.append(u"needs "_s + api::needsText(after));
    const bool isOpened = opensApprovals(before, after);
    if (isOpened)
        comparison.allowances.append(u"any approver in place of %1"_s.arg(api::needsText(before)));
    comparison.isRealLoss = isOpened || !comparison.droppedRoles.isEmpty() ||
                            comparison.approvalsAfter < comparison.approvalsBefore;
    return comparison;
}

} // namespace

QStringList lossesOf(const Workflow &before, const Workflow &after, api::RequestType type)
{
    if (&before == &after || before == after)
        return {};
    QStringList losses;
    if (api::approvalsNeeded(after) < api::approvalsNeeded(before) || !keepsRoles(before, after))
        losses.append(
            u"needs %1 instead of %2"_s.arg(api::needsText(after), api::needsText(before)));
    for (const RelaxedSetting &setting : relaxedSettings(before, after, type))
        losses.append(setting.loss);
    return losses;
}

QStringList addedPlainKeys(const QStringList &before, const QStringList &after)
{
    if (before == after)
        return {};
    const QSet<QString> listed(before.begin(), before.end());
    QStringList added = after;
    added.removeIf([&](const QString &key) { return listed.contains(key); });
    return added;
}

WorkflowComparison compareWorkflows(const Workflow &before, const Workflow &after,
                                    api::RequestType type)
{
    using Severity = RelaxedSetting::Severity;
    WorkflowComparison comparison = compareApprovals(before, after);
    // NOLINTNEXTLINE(readability-suspicious-call-argument): the reverse change shows the gains
    for (const RelaxedSetting &setting : relaxedSettings(after, before, type)) {
        if (!setting.opposite.isEmpty())
            comparison.gains.append(setting.opposite);
    }
    const std::vector<RelaxedSetting> relaxed = relaxedSettings(before, after, type);
    Severity worst = Severity::Minor;
    for (const RelaxedSetting &setting : relaxed) {
        comparison.allowances.append(setting.allowance);
        worst = std::max(worst, setting.severity);
    }
    const bool isOffset =
        comparison.approvalsAfter > comparison.approvalsBefore
            ? worst != Severity::Severe
            : worst == Severity::Minor && comparison.gains.size() >= std::ssize(relaxed);
    comparison.isRealLoss = comparison.isRealLoss || !isOffset;
    return comparison;
}

QString comparisonText(const WorkflowComparison &comparison, const QString &scope)
{
    QStringList sentences;
    const auto add = [&](const QString &label, const QString &text) {
        if (!text.isEmpty())
            sentences.append(scope.isEmpty() ? u"%1: %2."_s.arg(label, text)
                                             : u"%1 (%2): %3."_s.arg(label, scope, text));
    };
    const bool needsFewer = comparison.approvalsAfter < comparison.approvalsBefore;
    const bool needsMore = comparison.approvalsAfter > comparison.approvalsBefore;
    const QString gains = comparison.gains.join(u", "_s);
    const QString allowances = comparison.allowances.join(u", "_s);
    QStringList losses;
    if (needsFewer)
        losses.append(approvalCountChange(comparison));
    if (!comparison.droppedRoles.isEmpty())
        losses.append(u"no longer needs approval from "_s +
                      core::enumeration(comparison.droppedRoles));
    if (needsMore)
        add(u"Stricter"_s, gains);
    add(u"Weaker"_s, losses.join(u", "_s));
    add(u"Different approvers"_s, comparison.differentApprovers);
    if (!needsMore && !comparison.isRealLoss)
        add(u"Stricter"_s, gains);
    if (comparison.isRealLoss && losses.isEmpty() && !allowances.isEmpty())
        add(u"Weaker"_s, u"allows "_s + allowances);
    else
        add(u"Also allows"_s, allowances);
    if (!needsMore && comparison.isRealLoss)
        add(u"Stricter"_s, gains);
    return sentences.join(u' ');
}

} // namespace sb::domain
