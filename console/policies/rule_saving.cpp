// Loads, dry-runs and saves a RuleDialog's policy and workflow.
#include "console/policies/rule_dialog.h"
#include "shared/api/object_json.h"
#include "shared/client/dry_run_calls.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Policy;
using api::Workflow;
using Kind = NameDirectory::Kind;

namespace {

bool isUnusable(const api::LintFinding &finding)
{
    return finding.code == api::LintCode::NeverMatches ||
           finding.code == api::LintCode::NoTimedAccess;
}

client::ApiResult<api::WrittenPolicy> writtenPolicyIn(const api::DryRunResponse &response)
{
    const QByteArray body = QJsonDocument(response.body).toJson();
    const auto json = codec::JsonDocument::parseObject(body);
    const auto policy = json ? api::objectFrom<api::WrittenPolicy>(json->root())
                             : core::Result<api::WrittenPolicy>(core::failure(json));
    if (!policy)
        return client::apiFailure(
            client::ApiError::malformed(core::textOf(policy.error()), response.status));
    return *policy;
}

/// Returns the first finding that says that the policy is shadowed, never matches, or shadows
/// another policy.
std::optional<api::LintFinding> findingAbout(const api::WrittenPolicy &policy)
{
    const QUuid &id = policy.id;
    for (const api::LintFinding &finding : policy.warnings) {
        const bool isOwn = finding.policyId == id;
        if ((finding.code == api::LintCode::Shadowed && (isOwn || finding.otherPolicyId == id)) ||
            (isUnusable(finding) && isOwn))
            return finding;
    }
    return std::nullopt;
}

/// Returns the warning for a `finding` about another rule, which the edited rule overrides.
Doubt<std::any> doubtAboutOverriding(const api::LintFinding &finding)
{
    Doubt<std::any> doubt{
        .text = tr("This overrides %1 for some requests, so that rule will show a warning: %2")
                    .arg(core::quoted(finding.policyName),
                         finding.summary.isEmpty() ? finding.detail : finding.summary)};
    if (finding.suggestedCondition.empty())
        return doubt;
    doubt.text += u' ' + tr("If this exception is intended, limit the rule to production.");
    doubt.action = tr("Add condition");
    doubt.remedy = [condition = finding.suggestedCondition](std::any &object) {
        std::any_cast<RuleDraft &>(object).policy.selector.insert(condition.begin(),
                                                                  condition.end());
    };
    return doubt;
}

bool appliesToNoSecret(const QUuid &policyId, const api::DryRun &dryRun)
{
    return dryRun.effect &&
           std::ranges::any_of(dryRun.effect->decisions, [&](const api::RuleDecision &decision) {
               return decision.policyId == policyId && decision.secrets == 0;
           });
}

/// Compares the bodies that saving would send, ignoring members that only the server sets.
bool haveSameSettings(const Workflow &one, const Workflow &stored)
{
    const auto bodyOf = [&stored](Workflow workflow) {
        workflow.id = stored.id;
        workflow.source = stored.source;
        workflow.revealTtlSeconds = api::revealTtlOf(workflow);
        for (api::ApproverGroup &group : workflow.furtherGroups)
            group.roleName.clear();
        return client::dry_run::saving(workflow).body;
    };
    return bodyOf(one) == bodyOf(stored);
}

std::optional<client::ApiError> refusedInputOf(const api::DryRun &dryRun)
{
    for (const api::DryRunResponse &response : dryRun.responses) {
        QByteArray body = QJsonDocument(response.body).toJson();
        if (refusesInput(response.status))
            return client::refusalOf(
                {.status = response.status, .body = core::SecretBytes::takeFrom(body)});
    }
    return std::nullopt;
}

} // namespace

bool RuleDialog::hasOwnWorkflow(const RuleDraft &draft) const
{
    const QUuid &chosen = draft.policy.workflowId;
    return m_mayEditWorkflow && (chosen.isNull() || chosen == m_workflow.value.id);
}

bool RuleDialog::changesWorkflow(const RuleDraft &draft) const
{
    if (!hasOwnWorkflow(draft) || draft.policy.workflowId.isNull())
        return false;
    return !haveSameSettings(draft, m_workflow.value);
}

std::optional<Workflow> RuleDialog::settingsOf(const RuleDraft &draft) const
{
    return hasOwnWorkflow(draft) ? std::optional<Workflow>(draft)
                                 : m_names.workflow(draft.policy.workflowId);
}

RuleDialog::WorkflowAction RuleDialog::workflowActionOf(const RuleDraft &draft) const
{
    if (!m_policyId)
        return m_workflow.value.id.isNull() ? WorkflowAction::Create : WorkflowAction::Replace;
    if (draft.policy.workflowId.isNull())
        return WorkflowAction::Create;
    if (!changesWorkflow(draft))
        return WorkflowAction::Keep;
    return m_sharing->needsCopy() ? WorkflowAction::Create : WorkflowAction::Replace;
}

Policy RuleDialog::policyOf(const RuleDraft &draft) const
{
    constexpr qsizetype longestName = 190;
    Policy policy = draft.policy;
    if (policy.name.isEmpty())
        policy.name = whereOf(policy.selector, std::cref(m_names)).left(longestName).trimmed();
    return policy;
}

Workflow RuleDialog::workflowOf(const RuleDraft &draft) const
{
    Workflow workflow = draft;
    workflow.id =
        workflowActionOf(draft) == WorkflowAction::Replace ? m_workflow.value.id : QUuid();
    if (!m_policyId || !workflow.id.isNull())
        return workflow;
    workflow.source = {};
    // A copy of the default workflow must not become the default.
    workflow.isDefault = workflow.isDefault && !m_workflow.value.isDefault;
    const auto taken = m_names.entries(Kind::Workflows);
    const auto isTaken = [&](const NameDirectory::Entry &entry) {
        return entry.second != m_sentName &&
               entry.second.compare(workflow.name, Qt::CaseInsensitive) == 0;
    };
    const QString name = policyOf(draft).name;
    workflow.name = name;
    for (int count = 2; std::ranges::any_of(taken, isTaken); ++count)
        workflow.name = u"%1 %2"_s.arg(name, QString::number(count));
    return workflow;
}

DryRunCalls RuleDialog::callsOf(const RuleDraft &draft) const
{
    const WorkflowAction action = workflowActionOf(draft);
    if ((m_conditions && !m_conditions->problem().isEmpty()) ||
        (action == WorkflowAction::Create && !m_mayEditWorkflow))
        return {};
    // No rule uses a new workflow yet, so there is no effect to preview, except for the note that
    // its plain keys don't apply anywhere.
    if (!m_policyId && action == WorkflowAction::Create && !draft.isDefault &&
        draft.plainKeys.isEmpty())
        return {};
    DryRunCalls series;
    if (action != WorkflowAction::Keep)
        series.push_back(client::dry_run::saving(workflowOf(draft)));
    if (!m_policyId)
        return series;
    Policy policy = policyOf(draft);
    if (action == WorkflowAction::Create)
        series.front().newId = policy.workflowId = m_newWorkflowId;
    series.push_back(client::dry_run::saving(policy));
    return series;
}

/// Runs the lint as if the rule had been saved. If another rule would shadow it, offers to move it
/// above that rule.
void RuleDialog::doubt(const RuleDraft &draft, QObject *context,
                       const client::ResponseCallback<Doubt<std::any>> &done)
{
    using Found = Doubt<std::any>;
    const DryRunCalls tried = callsOf(draft);
    // If the preview's dry run failed, the user has already chosen to continue anyway.
    if (tried.empty() || m_preview->lacksEffect())
        return done(Found());
    calls().tryWithWarnings(tried, context,
                            [=, this](const client::ApiResult<api::DryRun> &dryRun) {
                                if (!dryRun)
                                    return done(client::apiFailure(dryRun));
                                if (dryRun->responses.size() < tried.size())
                                    return done(Found());
                                // For a series of calls, report the refusal now, because the error
                                // from saving wouldn't name a field. Go on to save if there is just
                                // one call, which reports its own error, or if an earlier response
                                // was lost, because that attempt must be repeated.
                                if (const auto refusal = refusedInputOf(*dryRun)) {
                                    if (tried.size() == 1 || !m_sentName.isEmpty())
                                        return done(Found());
                                    return done(client::apiFailure(*refusal));
                                }
                                // Saving will run into the same error and report it.
                                if (dryRun->responses.back().status >= 400)
                                    return done(Found());
                                reviewWarnings(*dryRun, context, done);
                            });
}

void RuleDialog::reviewWarnings(const api::DryRun &dryRun, QObject *context,
                                const client::ResponseCallback<Doubt<std::any>> &done)
{
    using Found = Doubt<std::any>;
    const auto policy = writtenPolicyIn(dryRun.responses.back());
    if (!policy)
        return done(client::apiFailure(policy));
    const auto finding = findingAbout(*policy);
    if (!finding && policy->selector == m_policy.selector && appliesToNoSecret(m_policy.id, dryRun))
        return warnIfNeverMatches(context, done);
    // The finding is about another rule. Don't warn if the user chose “Move above” and the form
    // already shows what that weakens.
    if (finding && finding->policyId != policy->id)
        return done(m_priority && m_preview->isWeaker() ? Found() : doubtAboutOverriding(*finding));
    if (!finding || !finding->otherPolicyId)
        return done(Found{.text = finding.value_or(api::LintFinding()).detail});
    offerMoveAbove(*finding, context, done);
}

/// Runs the full lint to check whether the rule can never match. A dry run doesn't check the path
/// of an unchanged policy, so only this slow, company-wide lint reports a path that wrongly starts
/// with its mount.
void RuleDialog::warnIfNeverMatches(QObject *context,
                                    const client::ResponseCallback<Doubt<std::any>> &done)
{
    calls().lint(context, [=, this](const auto &findings) {
        if (!findings)
            return done(client::apiFailure(findings));
        for (const api::LintFinding &finding : findings->items) {
            if (finding.policyId == m_policy.id && isUnusable(finding))
                return done(Doubt<std::any>{.text = finding.detail});
        }
        done(Doubt<std::any>());
    });
}

void RuleDialog::offerMoveAbove(const api::LintFinding &finding, QObject *context,
                                const client::ResponseCallback<Doubt<std::any>> &done)
{
    // The form already shows that another rule takes precedence, and its button says “Save anyway”.
    if (m_preview->isOutranked())
        return done(Doubt<std::any>());
    const auto offerMove = [=, this](const client::ApiResult<client::Versioned<Policy>> &other) {
        if (!other)
            return done(client::apiFailure(other));
        const auto raise = [this, higher = other->value.priority + 1](std::any &object) {
            m_priority = std::any_cast<RuleDraft &>(object).policy.priority = higher;
        };
        done(Doubt<std::any>{.text =
                                 finding.summary.isEmpty()
                                     ? finding.detail
                                     : tr("%1 Rule %2 comes first.")
                                           .arg(finding.summary, core::quoted(other->value.name)),
                             .action = tr("Move above"),
                             .remedy = raise});
    };
    calls().policy(finding.otherPolicyId.value(), context, offerMove);
}

void RuleDialog::fetch(QObject *context, const client::ResponseCallback<Version> &done)
{
    if (!m_policyId)
        return fetchWorkflow({}, context, done);
    fetchRules(calls(), context, [=, this](const client::ApiResult<Rules> &rules) {
        if (!rules)
            return done(client::apiFailure(rules));
        calls().policy(*m_policyId, context, [=, this](const auto &policy) {
            if (!policy)
                return done(client::apiFailure(policy));
            m_policy = policy->value;
            if (m_sharing)
                noteSharers(*rules);
            fetchWorkflow(*policy, context, done);
        });
    });
}

void RuleDialog::fetchWorkflow(const client::Versioned<Policy> &policy, QObject *context,
                               const client::ResponseCallback<Version> &done)
{
    const QUuid id = m_policyId ? policy.value.workflowId : m_workflow.value.id;
    calls().workflow(id, context, [=, this](const auto &workflow) {
        if (!workflow)
            return done(client::apiFailure(workflow));
        const bool isFirst = m_workflow.entityTag.isEmpty();
        const QUuid former = m_workflow.value.id;
        m_workflow = *workflow;
        const RuleDraft stored{workflow->value, policy.value};
        done(Version{.entityTag = policy.entityTag, .object = stored});
        if (!isFirst) {
            auto draft = std::any_cast<RuleDraft>(fields().typed(stored));
            // The edits belong to this rule, so keep them even if the rule has been given a
            // different workflow.
            if (m_mayEditWorkflow && draft.policy.workflowId == former)
                draft.policy.workflowId = id;
            // After a conflict, the same input has a different effect, so refresh the preview.
            fillFields(draft);
            m_preview->renew();
        } else if (m_mayEditWorkflow) {
            tickUsualChannels();
            m_approvers->setFocus();
        }
    });
}

bool RuleDialog::noteSharers(const Rules &rules)
{
    Rules others;
    std::ranges::copy_if(rules, std::back_inserter(others), [this](const Rule &rule) {
        return rule.workflowId == m_policy.workflowId && rule.id != m_policy.id &&
               (rule.isPolicy() || rule.workflow.isDefault);
    });
    return m_sharing->setOthers(others, std::cref(m_names));
}

void RuleDialog::send()
{
    if (m_policy.id.isNull() || workflowActionOf(typed()) != WorkflowAction::Replace)
        return EditDialogBase::send();
    // Another rule may have started using the workflow since the form was opened.
    const auto recount = [this](const client::ApiResult<Rules> &rules) {
        if (!rules)
            return fail(rules.error());
        if (noteSharers(*rules))
            return showFault(
                u"/shared"_s,
                tr("Another rule now shares these settings. Choose which rules to change."));
        EditDialogBase::send();
    };
    QObject *context = call().start();
    fetchRules(calls(), context, call().ending<Rules>(recount));
}

void RuleDialog::replace(const std::any &object, const QByteArray &policyTag, QObject *context,
                         const Done &done)
{
    const auto draft = std::any_cast<RuleDraft>(object);
    const WorkflowAction action = workflowActionOf(draft);
    if (!m_policyId)
        return saveWorkflow(workflowOf(draft), context, done);
    if (action == WorkflowAction::Keep)
        return savePolicy(policyOf(draft), policyTag, context, done);
    if (action == WorkflowAction::Create || policyOf(draft) != m_policy)
        return saveBoth(draft, policyTag, context, done);
    // Only the workflow changes. Still check that the policy is unchanged, because the user edited
    // the workflow for the place that the form showed.
    calls().policy(m_policy.id, context,
                   [=, this, workflow = workflowOf(draft)](const auto &policy) {
                       if (!policy)
                           return done(client::apiFailure(policy));
                       if (policy->entityTag != policyTag)
                           return done(client::apiFailure(client::refusalOf({.status = 412})));
                       saveWorkflow(workflow, context, done);
                   });
}

void RuleDialog::saveBoth(const RuleDraft &draft, const QByteArray &policyTag, QObject *context,
                          const Done &done)
{
    DryRunCalls series = callsOf(draft);
    if (m_policy.id.isNull()) {
        series.back().newId = m_newPolicyId;
    } else {
        // Also save the original workflow unchanged. That has no effect, but it makes the series
        // fail if the copy is based on an outdated version.
        if (workflowActionOf(draft) == WorkflowAction::Create)
            series.insert(series.begin(), client::dry_run::saving(m_workflow.value));
        series.front().ifMatch = QString::fromUtf8(m_workflow.entityTag);
        series.back().ifMatch = QString::fromUtf8(policyTag);
    }
    if (workflowActionOf(draft) == WorkflowAction::Create)
        m_sentName = workflowOf(draft).name;
    const auto finish = [=, this](const client::ApiResult<api::EffectResponse> &saved) {
        if (!saved) {
            if (saved.error().status / 100 == 4 || saved.error().foreignStatus / 100 == 4)
                m_sentName.clear();
            return done(client::apiFailure(saved));
        }
        if (const QUuid id(saved->newIds.value(core::toText(m_newPolicyId)).toString());
            !id.isNull())
            Q_EMIT made(id);
        done({});
    };
    saveTogether(m_session, *m_preview, series, key().text(), context, finish);
}

void RuleDialog::saveWorkflow(const Workflow &workflow, QObject *context, const Done &done)
{
    if (!workflow.id.isNull())
        return calls().replaceWorkflow(workflow, m_workflow.entityTag, context, done);
    calls().createWorkflow(workflow, key().text(), context,
                           [=, this](const client::ApiResult<Workflow> &response) {
                               if (!response)
                                   return done(client::apiFailure(response));
                               Q_EMIT made(response->id);
                               done({});
                           });
}

void RuleDialog::savePolicy(const Policy &policy, const QByteArray &tag, QObject *context,
                            const Done &done)
{
    if (!policy.id.isNull())
        return calls().replacePolicy(policy, tag, context, done);
    calls().createPolicy(policy, key().text(), context,
                         [=, this](const client::ApiResult<Policy> &response) {
                             if (!response)
                                 return done(client::apiFailure(response));
                             Q_EMIT made(response->id);
                             done({});
                         });
}

} // namespace sb::console
