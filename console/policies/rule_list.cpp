#include "console/policies/rule_list.h"

#include "console/texts/rule_words.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

Rule ruleOfWorkflow(const api::Workflow &workflow, int position)
{
    return {{.id = workflow.id,
             .name = workflow.name,
             .workflowId = workflow.id,
             .updatedAt = workflow.updatedAt,
             .source = workflow.source},
            workflow.isDefault ? Rule::Kind::DefaultWorkflow : Rule::Kind::UnusedWorkflow,
            workflow,
            position};
}

/// Combines policies and workflows into rules. The server returns `policies` in evaluation order.
Rules rulesOf(const std::vector<api::Policy> &policies, std::vector<api::Workflow> workflows)
{
    // “Details” shows each workflow's source JSON, so reduce the channel URLs in it to their hosts.
    for (api::Workflow &workflow : workflows)
        workflow.source.insert(u"notification_channels"_s, QJsonArray::fromStringList(withHostsOnly(
                                                               workflow.notificationChannels)));
    Rules rules;
    QSet<QUuid> used;
    int tried = 0;
    bool hasRuleForAll = false;
    for (const api::Policy &policy : policies) {
        const auto workflow = std::ranges::find(workflows, policy.workflowId, &api::Workflow::id);
        // The policy and its workflow were removed between the two calls.
        if (workflow == workflows.end())
            continue;
        const bool isTried = policy.enabled && workflow->enabled;
        hasRuleForAll = hasRuleForAll || (isTried && policy.selector.empty());
        used.insert(workflow->id);
        rules.push_back({policy, Rule::Kind::Policy, *workflow, isTried ? ++tried : 0});
    }
    for (const api::Workflow &workflow : workflows) {
        const bool isTried = workflow.enabled && !hasRuleForAll;
        if (workflow.isDefault && (isTried || !used.contains(workflow.id)))
            rules.push_back(ruleOfWorkflow(workflow, isTried ? tried + 1 : 0));
    }
    for (const api::Workflow &workflow : workflows) {
        if (!workflow.isDefault && !used.contains(workflow.id))
            rules.push_back(ruleOfWorkflow(workflow, 0));
    }
    return rules;
}

} // namespace

void fetchRules(const client::RuleApi &calls, QObject *context,
                const client::ResponseCallback<Rules> &done)
{
    using Policies = client::ApiResult<client::Page<api::Policy>>;
    using Workflows = client::ApiResult<client::Page<api::Workflow>>;
    fetchWhole<api::Policy>(
        std::cref(calls.policies), context, [=, &calls](const Policies &policies) {
            if (!policies)
                return done(client::apiFailure(policies));
            fetchWhole<api::Workflow>(std::cref(calls.workflows), context,
                                      [=](const Workflows &workflows) {
                                          if (!workflows)
                                              return done(client::apiFailure(workflows));
                                          done(rulesOf(policies->items, workflows->items));
                                      });
        });
}

QString whereOf(const Rule &rule, const NameOf &nameOf)
{
    if (!rule.isPolicy() && rule.position == 0)
        return oneLine(rule.name);
    return oneLine(rule.whereText.isEmpty() ? whereOf(rule.selector, nameOf) : rule.whereText);
}

QString needsOf(const Rule &rule, const NameOf &nameOf)
{
    const QString &serverText = rule.isPolicy() ? rule.needsText : rule.workflow.needsText;
    return oneLine(serverText.isEmpty() ? needsOf(rule.workflow, nameOf) : serverText);
}

QString labelOf(const Rule &rule)
{
    return rule.position > 0 ? tr("rule %1").arg(rule.position)
                             : tr("“%1”").arg(oneLine(rule.name));
}

QSet<QString> policiesForAll(const Rules &rules)
{
    QSet<QString> names;
    for (const Rule &rule : rules) {
        if (rule.isPolicy() && rule.selector.empty())
            names.insert(rule.name);
    }
    return names;
}

RuleCover coverOf(const api::CoverageRow &folder, const QSet<QString> &forAll)
{
    const auto isDefault = [&](const api::Requirement &needed) {
        return !needed.workflowId.isNull() &&
               (needed.policy.isEmpty() || forAll.contains(needed.policy));
    };
    if (folder.looksLikeProduction)
        return RuleCover::NeedsRule;
    if (isDefault(folder.rules.change) || isDefault(folder.rules.read))
        return RuleCover::DefaultRule;
    const bool isRefused =
        folder.rules.change.workflowId.isNull() && folder.rules.read.workflowId.isNull();
    return isRefused ? RuleCover::Refused : RuleCover::OwnRule;
}

QString coverText(RuleCover cover)
{
    switch (cover) {
    case RuleCover::OwnRule:
        return tr("Own rule");
    case RuleCover::DefaultRule:
        return tr("Default rule");
    case RuleCover::NeedsRule:
        return tr("Needs a rule");
    case RuleCover::Refused:
        break;
    }
    return tr("Refused");
}

void CostlyLoad::follow(const ReceivedEvents &events)
{
    static const QStringList subjects{u"policy"_s,    u"workflow"_s,    u"protection"_s,
                                      u"project"_s,   u"environment"_s, u"role"_s,
                                      u"user_role"_s, u"group_role"_s};
    if (std::ranges::any_of(events, [](const client::ChangeNotice &event) {
            return subjects.contains(event.type.section(u'.', 0, 0));
        }))
        demand();
}

void saveTogether(Session &session, ChangePreview &preview, const DryRunCalls &calls,
                  const QString &key, QObject *context,
                  const client::ResponseCallback<api::EffectResponse> &done)
{
    // If the preview has no effect to show, the user has chosen to continue anyway, which counts as
    // being warned.
    const bool isWarned = !preview.isPending() && (preview.isWeaker() || preview.lacksEffect());
    const auto explain = [done, &preview](const client::ApiResult<api::EffectResponse> &saved) {
        if (saved || saved.error().error.details.empty())
            return done(saved);
        client::ApiError refusal = saved.error();
        if (refusal.error.details.front().pointer == "/fail_if_weaker"_L1) {
            preview.renew();
            refusal.error.message = tr("Not saved: this change would now weaken a rule. Review its "
                                       "updated effect, then try again.");
        }
        // Drop the details. They only repeat the message, with a call index that means nothing to
        // the user.
        refusal.error.details.clear();
        done(client::apiFailure(refusal));
    };
    session.apis().rules.apply({.calls = calls, .failIfWeaker = !isWarned}, key, context, explain);
}

ConfirmDialog::Action changingPolicy(Session &session, const QUuid &id,
                                     std::function<void(api::Policy &)> change)
{
    return [&session, id, change = std::move(change)](QObject *context,
                                                      const client::ResponseCallback<void> &done) {
        const client::RuleApi &calls = session.apis().rules;
        calls.policy(id, context,
                     [=, &calls](client::ApiResult<client::Versioned<api::Policy>> response) {
                         if (!response)
                             return done(client::apiFailure(response));
                         change(response->value);
                         calls.replacePolicy(response->value, response->entityTag, context, done);
                     });
    };
}

} // namespace sb::console
