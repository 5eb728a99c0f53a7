#include "console/requests/text/explanation_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/access_text.h"
#include "shared/api/emergency.h"
#include "shared/api/rule_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QString approversText(const api::Explanation &explanation)
{
    if (explanation.quorum)
        return api::groupLines(*explanation.quorum, true).join(u'\n');
    QStringList names;
    // If the workflow requires a role, show it after each name instead of the approver's own role.
    const QString wanted = explanation.workflow.value_or(api::AppliedWorkflow()).approverRoleName;
    for (const api::EligibleApprover &approver : explanation.eligibleApprovers) {
        const QString role = wanted.isEmpty() ? approver.viaRole : wanted;
        names.append(role.isEmpty() ? approver.displayName
                                    : u"%1 (%2)"_s.arg(approver.displayName, role));
    }
    return names.isEmpty() ? tr("nobody") : names.join(u", "_s);
}

QString ruleText(const api::Explanation &explanation)
{
    const api::AppliedWorkflow workflow = explanation.workflow.value_or(api::AppliedWorkflow());
    const QString needs = api::needsText({.minApprovers = workflow.minApprovers,
                                          .approverRoleId = workflow.approverRoleId,
                                          .approverRoleName = workflow.approverRoleName,
                                          .furtherGroups = workflow.furtherGroups});
    // The built-in policy is called the default rule, unless someone has renamed it.
    const bool hasOwnRule =
        explanation.policy && explanation.policy->name != "match-all (system default)"_L1;
    const QString rule = hasOwnRule
                             ? tr("Rule “%1”").arg(oneLine(explanation.policy->name))
                             : tr("The default rule “%1” applies").arg(oneLine(workflow.name));
    const QString access = workflow.maxAccessSeconds == 0
                               ? QString()
                               : u' ' + tr("Read requests can include timed access for up to %1.")
                                            .arg(api::accessLengthText(workflow.maxAccessSeconds));
    return tr("%1: the request needs %2. %3%4")
        .arg(rule, oneLine(needs),
             workflow.allowSelfApproval ? tr("Requesters can approve their own requests.")
                                        : tr("Requesters cannot approve their own requests."),
             access);
}

QString emergencyApproversText(const api::Explanation &explanation)
{
    return api::emergencyRoleText(
        explanation.workflow.value_or(api::AppliedWorkflow()).emergencyRoleName,
        explanation.emergencyApprovers);
}

QString agentsText(const api::AgentCount &agents)
{
    if (agents.matching == 0)
        return tr("No agent handles this secret");
    if (agents.matching == 1)
        return agents.live > 0 ? tr("The agent for this secret is online")
                               : tr("The agent for this secret is offline");
    return tr("%1 of %2 matching agents online").arg(agents.live).arg(agents.matching);
}

} // namespace sb::console
