#include "server/policies/approver_lint.h"

#include "shared/api/rule_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::LintCode;

namespace {

QString quorumText(int wanted, int possible)
{
    const QString needed = wanted == 1 ? u"1 approval"_s : u"%1 approvals"_s.arg(wanted);
    const QString voters = possible == 0   ? u"no one can approve"_s
                           : possible == 1 ? u"only 1 person can approve"_s
                                           : u"only %1 people can approve"_s.arg(possible);
    return u"This rule needs %1, but %2."_s.arg(needed, voters);
}

/// If no area has enough approvers, returns the approvers of the area that has the most. Otherwise
/// returns nullopt.
std::optional<std::vector<GroupMember>> tooFewEverywhere(const PolicyVoters &voters)
{
    std::optional<std::vector<GroupMember>> most;
    for (const Area &area : voters.areas()) {
        auto people = voters.findQuorumShortfall(area);
        if (!people)
            return std::nullopt;
        if (!most || people->size() > most->size())
            most = std::move(people);
    }
    return most;
}

/// Describes the wanted areas, as in `in “shop/prod” and for secrets without an environment`.
/// Either part may be missing.
QString listAreas(const RuleSet &rules, const std::vector<Area> &areas,
                  const std::function<bool(const Area &)> &isWanted)
{
    EnvironmentKeys keys;
    QStringList parts;
    for (const Area &area : areas) {
        if (!isWanted(area))
            continue;
        if (!area.bounds.environment.isEmpty())
            keys.emplace(area.bounds.projectId, area.bounds.environment);
        else
            parts.append(u"for secrets without an environment"_s);
    }
    if (!keys.empty())
        parts.prepend(u"in "_s + environmentNames(rules, keys));
    return core::enumeration(parts);
}

} // namespace

std::vector<ApproverShortage> lintApprovers(const PolicyVoters &voters)
{
    if (voters.areas().empty())
        return {};
    const api::Workflow &workflow = voters.workflow();
    const api::ApproverGroups groups = api::groupsOf(workflow);
    std::vector<ApproverShortage> shortages;
    if (const auto few = tooFewEverywhere(voters)) {
        const QString text = groups.size() > 1
                                 ? shortageOf(groups, *few)
                                 : quorumText(workflow.minApprovers, static_cast<int>(few->size()));
        shortages.push_back({.code = LintCode::QuorumTooLarge, .text = text});
    }
    if (voters.lacksEmergencyRoleIn(voters.areas()))
        shortages.push_back(
            {.code = LintCode::NoEmergencyApprover, .text = noEmergencyRoleText(workflow)});
    return shortages;
}

std::vector<ApproverShortage> localShortagesOf(const RuleSet &rules, PolicyVoters voters)
{
    const api::Workflow &workflow = voters.workflow();
    const bool isAllShort = tooFewEverywhere(voters).has_value();
    const bool isAllUnheld = voters.lacksEmergencyRoleIn(voters.areas());
    voters.restrictToTypicalRequests();
    const QString tooFew = listAreas(rules, voters.areas(), [&](const Area &area) {
        return !isAllShort && voters.findQuorumShortfall(area);
    });
    const QString unheld = listAreas(rules, voters.areas(), [&](const Area &area) {
        return !isAllUnheld && voters.lacksEmergencyRoleIn({&area, 1});
    });
    const QString name = core::quoted(voters.policy().name);
    std::vector<ApproverShortage> shortages;
    if (!tooFew.isEmpty())
        shortages.push_back(
            {.code = LintCode::QuorumTooLarge,
             .text = u"Too few people can approve %1, where the rule %2 requires %3."_s.arg(
                 tooFew, name, api::needsText(workflow))});
    if (!unheld.isEmpty())
        shortages.push_back(
            {.code = LintCode::NoEmergencyApprover,
             .text = u"No one can give emergency approval %1, where the rule %2 requires the "
                     u"role %3."_s.arg(unheld, name, core::quoted(workflow.emergencyRoleName))});
    return shortages;
}

QStringList singleApproversOf(const PolicyVoters &voters)
{
    if (voters.areas().empty() || tooFewEverywhere(voters))
        return {};
    const api::ApproverGroups groups = api::groupsOf(voters.workflow());
    const std::vector<GroupMember> people = voters.membersIn(voters.areas());
    QStringList texts;
    for (std::size_t at = 0; at < groups.size(); ++at) {
        const auto isIn = [at](const GroupMember &one) { return (one.groups & (1U << at)) != 0; };
        if (groups[at].minApprovers == 0 || std::ranges::count_if(people, isIn) != 1)
            continue;
        const QString role = groups.size() > 1 && !groups[at].roleId.isNull()
                                 ? u" for the role %1"_s.arg(core::quoted(groups[at].roleName))
                                 : QString();
        texts.append(u"Only %1 can approve requests%2 under the rule %3, so requests will be "
                     u"delayed whenever that person is away. Add a second approver."_s.arg(
                         std::ranges::find_if(people, isIn)->name, role,
                         core::quoted(voters.policy().name)));
    }
    return texts;
}

QString noEmergencyRoleText(const api::Workflow &workflow)
{
    return u"No one can give emergency approval because no one has the role %1 for these requests. "
           u"Grant the role to someone, or remove it from the workflow %2."_s.arg(
               core::quoted(workflow.emergencyRoleName), core::quoted(workflow.name));
}

} // namespace sb::domain
