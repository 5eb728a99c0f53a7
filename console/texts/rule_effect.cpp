#include "console/texts/rule_effect.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/permission_text.h"
#include "console/texts/rule_sentence.h"
#include "console/texts/store_type.h"
#include "console/texts/workflow_text.h"
#include "shared/api/access_text.h"
#include "shared/api/name_prefix.h"
#include "shared/api/rule_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

enum class Access { Any, Write, Read };

Access accessOf(const api::Selector &selector)
{
    const auto type = selector.find(u"type"_s);
    if (type == selector.end())
        return Access::Any;
    return type->second == "read"_L1 ? Access::Read : Access::Write;
}

/// Returns e.g. `in the environment “prod”`.
QString conditionText(const QString &key, const QString &value, const NameOf &nameOf)
{
    if (key == "secret_ref_prefix"_L1)
        return tr("that start with “%1”").arg(oneLine(value));
    if (key == "provider_type"_L1)
        return tr("with the provider “%1”").arg(oneLine(storeTypeName(value)));
    if (key == "kv_mount"_L1)
        return tr("in the KV mount “%1”").arg(oneLine(value));
    if (key == "cluster_name"_L1)
        return tr("in the store “%1”").arg(oneLine(value));
    if (key == "environment_type"_L1)
        return tr("in “%1” environments").arg(oneLine(labelOfStage(value)));
    if (key == "environment"_L1)
        return tr("in the environment “%1”").arg(oneLine(value));
    if (key == "project_id"_L1) {
        const auto id = core::uuidFromText(value);
        return tr("in the project “%1”").arg(oneLine(id ? nameOf(*id) : value));
    }
    return tr("with %1 “%2”").arg(key, oneLine(value));
}

QStringList conditionsOf(const api::Selector &selector, const NameOf &nameOf)
{
    QStringList conditions;
    // Order the conditions from the secret outwards to the project, as people describe a location.
    for (const QString &key :
         {u"secret_ref_prefix"_s, u"kv_mount"_s, u"provider_type"_s, u"cluster_name"_s,
          u"environment"_s, u"environment_type"_s, u"project_id"_s}) {
        if (const auto found = selector.find(key); found != selector.end())
            conditions.append(conditionText(key, found->second, nameOf));
    }
    for (const auto &[key, value] : selector) {
        if (labelOfBound(key) == key)
            conditions.append(conditionText(key, value, nameOf));
    }
    return conditions;
}

/// Returns advice for a path that matches nothing, or that could be a folder but lacks the trailing
/// slash.
QString prefixAdvice(const api::NamePrefix &prefix)
{
    if (!api::lacksSlash(prefix))
        return oneLine(api::validateNamePrefix(prefix));
    const QString advice =
        tr("“%1” also matches longer names, such as “%1-2”. To match a folder, add a trailing “/”.")
            .arg(oneLine(prefix.text));
    return u"%1 %2"_s.arg(advice, api::slashCaveat(prefix)).trimmed();
}

/// True if a requester needs nobody else's approval.
bool letsOneActAlone(const api::Workflow &workflow)
{
    return api::approvalsNeeded(workflow) <= (workflow.allowSelfApproval ? 1 : 0);
}

QString approvalsEffect(const api::Workflow &workflow, Access access)
{
    if (workflow.minApprovers == 0) {
        const QString what = access == Access::Write  ? tr("written")
                             : access == Access::Read ? tr("revealed")
                                                      : tr("written and revealed");
        return tr("Values are %1 without anyone reviewing the request.").arg(what);
    }
    if (!workflow.allowSelfApproval)
        return workflow.emergencyRoleId
                   ? tr("No one can approve their own request, except in an emergency.")
                   : tr("No one can approve their own request.");
    return letsOneActAlone(workflow)
               ? tr("Approvers can approve their own requests, without review by anyone else.")
               : tr("One of the approvals can come from the requester.");
}

Sentence withNeeds(Sentence start, const QString &needs)
{
    return start.add(needs, Emphasis::Bold).add(u"."_s);
}

QString freshLoginEffect(const api::Workflow &workflow, Access access)
{
    const bool hasVotes = workflow.minApprovers > 0;
    const bool hasReveals = access != Access::Write;
    if (workflow.freshLoginSeconds == 0 || (!hasVotes && !hasReveals))
        return {};
    const QString what = !hasReveals ? tr("Voting requires")
                         : !hasVotes ? tr("Revealing requires")
                                     : tr("Voting and revealing require");
    return tr("%1 a sign-in within the last %2.")
        .arg(what, durationText(workflow.freshLoginSeconds));
}

QString accessEffect(const api::Workflow &workflow, Access access)
{
    if (workflow.maxAccessSeconds == 0 || access == Access::Write)
        return {};
    return tr("Timed access lasts up to %1.").arg(api::accessLengthText(workflow.maxAccessSeconds));
}

QString emergencyEffect(const api::Workflow &workflow, const NameOf &nameOf)
{
    if (!workflow.emergencyRoleId || workflow.minApprovers == 0)
        return {};
    return tr("In an emergency, anyone with the “%1” role can approve on their own, including the "
              "requester.")
        .arg(oneLine(nameOf(*workflow.emergencyRoleId)));
}

QString sentences(const QStringList &each)
{
    QStringList nonEmpty = each;
    nonEmpty.removeAll(QString());
    return nonEmpty.join(u' ');
}

RuleEffect permissionsEffect(const QString &who, const api::Role &role, const api::Scope &scope,
                             const NameOf &nameOf)
{
    if (scope.empty() && role.permissions.size() == std::ssize(model::permissionCatalogue()))
        return {tr("%1 can do everything, everywhere.").arg(who), Tone::Warning};
    QStringList able;
    QStringList unable;
    for (const QString &key : role.permissions)
        (hasEffectIn(scope, key) ? able : unable).append(model::abilityOf(key));
    // A role without effective permissions can still be a workflow's approver role.
    if (able.isEmpty())
        return {unable.isEmpty() ? tr("The “%1” role has no permissions.").arg(oneLine(role.name))
                                 : tr("The permissions in “%1” have no effect in this scope.")
                                       .arg(oneLine(role.name)),
                Tone::Warning};
    if (scope.empty())
        return {tr("%1 can %2, everywhere.").arg(who, core::enumeration(able))};
    const QString rest = unable.isEmpty() ? QString()
                         : unable.size() > 2
                             ? tr("The role's other permissions have no effect in this scope.")
                             : tr("The permission to %1 has no effect in this scope.")
                                   .arg(core::enumeration(unable));
    return {
        sentences({tr("%1 can %2, but only for secrets %3.")
                       .arg(who, core::enumeration(able), conditionsOf(scope, nameOf).join(u' ')),
                   rest, prefixAdvice(api::namePrefixOf(scope))})};
}

} // namespace

QString whereOf(const api::Selector &selector, const NameOf &nameOf)
{
    const auto project = selector.find(u"project_id"_s);
    return api::whereText(selector, project == selector.end()
                                        ? QString()
                                        : valueOfBound(project->first, project->second, nameOf));
}

Sentence ruleSentence(const api::Selector &selector, const QString &where, const QString &needs)
{
    if (selector.empty())
        return withNeeds(Sentence().add(tr("All other requests"), Emphasis::Bold).add(tr(" need ")),
                         needs);
    // For a selector that is limited to reads or changes, `where` already starts with that word.
    if (accessOf(selector) != Access::Any)
        return withNeeds(Sentence().add(where, Emphasis::Bold).add(tr(" need ")), needs);
    return withNeeds(Sentence(tr("A request in "))
                         .add(where.left(1).toLower() + where.mid(1), Emphasis::Bold)
                         .add(tr(" needs ")),
                     needs);
}

Sentence workflowSentence(const QString &needs)
{
    return withNeeds(tr("A request that uses this workflow needs "), needs);
}

QString termsOf(const api::Workflow &workflow, const api::Selector &selector)
{
    const Access access = accessOf(selector);
    return sentences({approvalsEffect(workflow, access), accessEffect(workflow, access),
                      freshLoginEffect(workflow, access)});
}

RuleEffect ruleNote(const api::Policy &policy, const api::Workflow &workflow)
{
    if (!workflow.enabled)
        return {tr("The workflow is disabled, so the next matching rule applies."), Tone::Warning};
    const QString advice = prefixAdvice(api::namePrefixOf(policy.selector));
    if (!policy.enabled)
        return {sentences({tr("Disabled: has no effect until you enable it."), advice})};
    if (!letsOneActAlone(workflow))
        return {advice};
    return {sentences({approvalsEffect(workflow, accessOf(policy.selector)), advice}),
            Tone::Warning};
}

RuleEffect policyEffect(const api::Policy &policy, const api::Workflow &workflow,
                        const NameOf &nameOf)
{
    RuleEffect note = ruleNote(policy, workflow);
    if (!policy.enabled || !workflow.enabled)
        return note;
    const Sentence rule = ruleSentence(policy.selector, oneLine(whereOf(policy.selector, nameOf)),
                                       oneLine(needsOf(workflow, nameOf)));
    return {sentences({rule.text, prefixAdvice(api::namePrefixOf(policy.selector)),
                       termsOf(workflow, policy.selector), emergencyEffect(workflow, nameOf)}),
            note.tone};
}

QString allTermsOf(const api::Workflow &workflow, const api::Selector &selector,
                   const NameOf &nameOf)
{
    const QString where =
        workflow.isDefault ? tr("These settings also apply when no rule matches.") : QString();
    const QString requestTime = durationText(workflow.requestTtlSeconds);
    const QString expiry =
        workflow.minApprovers == 0 ? QString()
        : workflow.wrapTtlCreatedSeconds < workflow.requestTtlSeconds
            // The server only keeps a change's new values for `wrapTtlCreatedSeconds`, so a change
            // expires sooner than other requests.
            ? tr("Pending requests expire after %1, or after %2 if they change values.")
                  .arg(requestTime, durationText(workflow.wrapTtlCreatedSeconds))
            : tr("Pending requests expire after %1.").arg(requestTime);
    return sentences(
        {termsOf(workflow, selector), emergencyEffect(workflow, nameOf), expiry, where});
}

RuleEffect withHolders(const RuleEffect &effect, const QString &roleName, int holders)
{
    const QString role = oneLine(roleName);
    const QString few = holders == 0
                            ? tr("No one has the “%1” role yet.").arg(role)
                            : tr("Only %1 the “%2” role.")
                                  .arg(counted(holders, tr("user has"), tr("users have")), role);
    return {sentences({few, effect.text}), Tone::Warning, tr("&Grant role…")};
}

RuleEffect grantEffect(const QString &who, const std::optional<api::Role> &role,
                       const api::Scope &scope, const NameOf &nameOf)
{
    if (!role)
        return {tr("Choose a role to see what it allows.")};
    const QString workflows = oneLine(role->workflowText);
    if (role->permissions.isEmpty() && !workflows.isEmpty())
        return {workflows, role->isEmergencyRole ? Tone::Warning : Tone::Info};
    const RuleEffect effect = permissionsEffect(who, *role, scope, nameOf);
    if (role->isEmergencyRole)
        return {sentences({workflows, effect.text}), Tone::Warning};
    return {sentences({effect.text, workflows}), effect.tone};
}

RuleEffect targetsEffect(const api::Environment &environment)
{
    if (environment.targets.empty())
        return {tr("“%1” has no secrets. Its rules and roles won't apply until you add a path.")
                    .arg(oneLine(environment.name)),
                Tone::Warning};
    QStringList parts{tr("All requests for these secrets will be assigned to “%1”.")
                          .arg(oneLine(environment.name))};
    for (const api::EnvironmentTarget &target : environment.targets)
        parts.append(
            prefixAdvice({.providerType = target.providerType, .text = target.secretRefPrefix}));
    return {sentences(parts)};
}

} // namespace sb::console
