// Loads, tries and saves the policy and the workflow of a RuleDialog.
#include "console/policies/rule_dialog.h"
#include "shared/client/trial_calls.h"
#include "shared/core/wording.h"

#include <QJsonDocument>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Policy;
using api::Workflow;
using Kind = NameDirectory::Kind;

namespace {

/// Returns the first finding that says that the policy does not decide its requests, or that it
/// takes those of another.
std::optional<api::LintFinding> findingAbout(const QUuid &id, const api::DryRun &trial)
{
    for (const api::LintFinding &finding :
         trial.findings.value_or(std::vector<api::LintFinding>())) {
        const bool isOwn = finding.policyId == id;
        if ((finding.code == api::LintCode::Shadowed && (isOwn || finding.otherPolicyId == id)) ||
            (finding.code == api::LintCode::NeverMatches && isOwn))
            return finding;
    }
    return std::nullopt;
}

/// Compares what saving would send, without what only the server sets.
bool haveSameSettings(const Workflow &one, const Workflow &stored)
{
    const auto bodyOf = [&stored](Workflow workflow) {
        workflow.id = stored.id;
        workflow.source = stored.source;
        workflow.revealTtlSeconds = api::revealTtlOf(workflow);
        for (api::ApproverGroup &group : workflow.furtherGroups)
            group.roleName.clear();
        return client::trial::saving(workflow).body;
    };
    return bodyOf(one) == bodyOf(stored);
}

int sharersAmong(const Rules &rules, const QUuid &workflowId, const QUuid &policyId)
{
    return static_cast<int>(std::ranges::count_if(rules, [&](const Rule &rule) {
        return rule.workflowId == workflowId && rule.id != policyId &&
               (rule.isPolicy() || rule.workflow.isDefault);
    }));
}

std::optional<client::ApiError> refusedInputOf(const api::DryRun &trial)
{
    for (const api::DryRunResponse &answer : trial.answers) {
        QByteArray body = QJsonDocument(answer.body).toJson();
        if (refusesInput(answer.status))
            return client::refusalOf(
                {.status = answer.status, .body = core::SecretBytes::takeFrom(body)});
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

bool RuleDialog::needsOneStep(const RuleDraft &draft) const
{
    const Policy &typedPolicy = draft.policy;
    return m_policyId && changesWorkflow(draft) && m_policy.workflowId == m_workflow.value.id &&
           (typedPolicy.selector != m_policy.selector ||
            typedPolicy.priority != m_policy.priority || typedPolicy.enabled != m_policy.enabled);
}

RuleDialog::Way RuleDialog::wayOf(const RuleDraft &draft) const
{
    if (!m_policyId)
        return m_workflow.value.id.isNull() ? Way::Create : Way::Replace;
    if (draft.policy.workflowId.isNull())
        return m_mayEditWorkflow ? Way::Create : Way::Undecided;
    if (!changesWorkflow(draft))
        return Way::Keep;
    if (m_sharers > 0 && !draft.isForAll.isValid())
        return Way::Undecided;
    if (needsOneStep(draft))
        return m_sharers > 0 && draft.isForAll.toBool() ? Way::Undecided : Way::Create;
    return m_sharers == 0 || draft.isForAll.toBool() ? Way::Replace : Way::Create;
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
    workflow.id = wayOf(draft) == Way::Replace ? m_workflow.value.id : QUuid();
    if (!m_policyId || !workflow.id.isNull())
        return workflow;
    workflow.source = {};
    // A copy of the default workflow is not the default.
    workflow.isDefault = workflow.isDefault && !m_workflow.value.isDefault;
    const auto taken = m_names.entries(Kind::Workflows);
    const auto isTaken = [&](const NameDirectory::Entry &entry) {
        return entry.second.compare(workflow.name, Qt::CaseInsensitive) == 0;
    };
    const QString name = policyOf(draft).name;
    workflow.name = name;
    for (int count = 2; std::ranges::any_of(taken, isTaken); ++count)
        workflow.name = u"%1 %2"_s.arg(name, QString::number(count));
    return workflow;
}

TrialCalls RuleDialog::callsOf(const RuleDraft &draft) const
{
    const Way way = wayOf(draft);
    // No rule uses a new workflow yet.
    if (way == Way::Undecided || (!m_policyId && way == Way::Create && !draft.isDefault))
        return {};
    TrialCalls trial;
    if (way != Way::Keep)
        trial.push_back(client::trial::saving(workflowOf(draft)));
    if (!m_policyId)
        return trial;
    Policy policy = policyOf(draft);
    if (way == Way::Create)
        trial.front().newId = policy.workflowId = m_newId;
    trial.push_back(client::trial::saving(policy));
    return trial;
}

/// Runs the lint as if the rule were saved, and offers a priority above the rule that hides it.
void RuleDialog::doubt(const RuleDraft &draft, QObject *context,
                       const client::PeopleCallback<Doubt<std::any>> &done)
{
    using Found = Doubt<std::any>;
    const TrialCalls tried = callsOf(draft);
    // Without a dry run, the user has chosen to go on anyway.
    if (tried.empty() || findChild<ChangePreview *>()->lacksEffect())
        return done(Found());
    calls().tryCalls(tried, context, [=, this](const client::ApiResult<api::DryRun> &trial) {
        // Older servers have no dry run.
        if (!trial && trial.error().status != 404)
            return done(client::apiFailure(trial));
        if (!trial || trial->answers.size() < tried.size())
            return done(Found());
        // Saving says why it fails, or repeats a call whose answer was lost.
        if (tried.size() == 1 && refusesInput(trial->answers.front().status))
            return done(Found());
        // A mistake in the policy must not leave a saved workflow behind.
        if (const auto refusal = refusedInputOf(*trial))
            return done(client::apiFailure(*refusal));
        const QUuid id = m_policyId->isNull() ? QUuid(trial->answers.back().body[u"id"].toString())
                                              : *m_policyId;
        const auto finding = findingAbout(id, *trial);
        if (finding && finding->policyId != id)
            return done(Found{
                .text = tr("It takes requests from the rule %1, which then gets this warning: %2")
                            .arg(core::quoted(finding->policyName), finding->detail)});
        if (!finding || !finding->otherPolicyId)
            return done(Found{.text = finding.value_or(api::LintFinding()).detail});
        calls().policy(*finding->otherPolicyId, context,
                       [=](const client::ApiResult<client::Versioned<Policy>> &other) {
                           if (!other)
                               return done(client::apiFailure(other));
                           const int higher = other->value.priority + 1;
                           done(Found{.text = finding->detail,
                                      .action = tr("Use priority %1").arg(higher),
                                      .remedy = [higher](std::any &object) {
                                          std::any_cast<RuleDraft &>(object).policy.priority =
                                              higher;
                                      }});
                       });
    });
}

void RuleDialog::fetch(QObject *context, const client::PeopleCallback<Version> &done)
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
            setSharers(sharersAmong(*rules, m_policy.workflowId, *m_policyId));
            fetchWorkflow(*policy, context, done);
        });
    });
}

void RuleDialog::fetchWorkflow(const client::Versioned<Policy> &policy, QObject *context,
                               const client::PeopleCallback<Version> &done)
{
    const QUuid id = m_policyId ? policy.value.workflowId : m_workflow.value.id;
    calls().workflow(id, context, [=, this](const auto &workflow) {
        if (!workflow)
            return done(client::apiFailure(workflow));
        const bool isFirst = m_workflow.entityTag.isEmpty();
        m_workflow = *workflow;
        done(Version{.entityTag = policy.entityTag,
                     .object = RuleDraft{workflow->value, policy.value}});
        // After a conflict, the form may need other fields.
        fillFields(typed());
        if (isFirst)
            tickUsualChannels();
    });
}

void RuleDialog::setSharers(int count)
{
    m_sharers = count;
    if (auto *answers = findChild<QComboBox *>(u"shared"_s))
        answers->setPlaceholderText(tr("Change all %1 rules, or only this one?").arg(count + 1));
}

void RuleDialog::send()
{
    const RuleDraft draft = typed();
    if (needsOneStep(draft) && m_sharers > 0 && draft.isForAll.toBool())
        return showFault(u"/shared"_s,
                         tr("You have also changed which requests this rule decides. Save that "
                            "separately, or change only this rule."));
    if (!m_policyId || wayOf(draft) != Way::Replace)
        return EditDialogBase::send();
    // Another rule may have got the workflow since the form was opened.
    const auto recount = [this](const client::ApiResult<Rules> &rules) {
        if (!rules)
            return fail(rules.error());
        const int count = sharersAmong(*rules, m_workflow.value.id, *m_policyId);
        if (count > m_sharers) {
            setSharers(count);
            RuleDraft unanswered = typed();
            unanswered.isForAll = QVariant();
            fillFields(unanswered);
        }
        EditDialogBase::send();
    };
    QObject *context = call().start();
    fetchRules(calls(), context, call().ending<Rules>(recount));
}

void RuleDialog::replace(const std::any &object, const QByteArray &policyTag, QObject *context,
                         const Done &done)
{
    const auto draft = std::any_cast<RuleDraft>(object);
    if (wayOf(draft) == Way::Keep)
        return savePolicy(policyOf(draft), policyTag, context, done);
    saveWorkflow(draft, context, [=, this](const client::ApiResult<void> &first) {
        if (!first || !m_policyId)
            return done(first);
        calls().workflow(m_workflow.value.id, context,
                         [=, this](const client::ApiResult<client::Versioned<Workflow>> &saved) {
                             // With the old tag, another attempt can only end in a conflict.
                             if (saved && haveSameSettings(m_workflow.value, saved->value))
                                 m_workflow = *saved;
                             saveRest(draft, policyTag, context, done);
                         });
    });
}

void RuleDialog::saveRest(RuleDraft rest, const QByteArray &policyTag, QObject *context,
                          const Done &done)
{
    rest.policy.workflowId = m_workflow.value.id;
    if (m_policy.workflowId == m_workflow.value.id)
        rebase(RuleDraft{m_workflow.value, m_policy});
    savePolicy(
        policyOf(rest), policyTag, context, [=, this](const client::ApiResult<void> &answer) {
            if (!answer) {
                // The next attempt goes on from here.
                m_names.reload(Kind::Workflows);
                fillFields(RuleDraft{m_workflow.value, rest.policy, rest.isForAll});
                m_note->show(Tone::Warning,
                             tr("The workflow “%1” is saved, with approvers, channels and time "
                                "limits. %2 Saving the rest of the rule has failed.")
                                 .arg(oneLine(m_workflow.value.name), reachOfWorkflow()));
            }
            done(answer);
        });
}

QString RuleDialog::reachOfWorkflow() const
{
    if (m_policy.workflowId != m_workflow.value.id)
        return m_workflow.value.isDefault ? tr("It already applies to requests that no rule fits.")
                                          : tr("It applies nowhere until the rest is saved.");
    const QString place = oneLine(whereOf(m_policy.selector, std::cref(m_names)));
    return m_sharers > 0 ? tr("It already applies to “%1”, and in every other rule that shares it.")
                               .arg(place)
                         : tr("It already applies to “%1”.").arg(place);
}

void RuleDialog::saveWorkflow(const RuleDraft &draft, QObject *context, const Done &done)
{
    const Workflow workflow = workflowOf(draft);
    if (!workflow.id.isNull())
        return calls().replaceWorkflow(workflow, m_workflow.entityTag, context,
                                       [=, this](const client::ApiResult<void> &answer) {
                                           if (answer)
                                               m_workflow.value = workflow;
                                           done(answer);
                                       });
    calls().createWorkflow(workflow, key().text(), context,
                           [=, this](const client::ApiResult<Workflow> &answer) {
                               if (!answer)
                                   return done(client::apiFailure(answer));
                               m_workflow = {.value = *answer};
                               m_sharers = 0;
                               if (!m_policyId)
                                   Q_EMIT made(answer->id);
                               done({});
                           });
}

void RuleDialog::savePolicy(const Policy &policy, const QByteArray &tag, QObject *context,
                            const Done &done)
{
    if (!policy.id.isNull())
        return calls().replacePolicy(policy, tag, context, done);
    calls().createPolicy(policy, key().text(), context,
                         [=, this](const client::ApiResult<Policy> &answer) {
                             if (!answer)
                                 return done(client::apiFailure(answer));
                             Q_EMIT made(answer->id);
                             done({});
                         });
}

} // namespace sb::console
