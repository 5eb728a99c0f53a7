#include "console/policies/rule_dialog.h"

#include "console/requests/fields/access_field.h"
#include "console/texts/workflow_text.h"
#include "shared/api/access_text.h"
#include "shared/client/usual_channels.h"
#include "shared/model/permission.h"

#include <limits>

#include <QTimer>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Policy;
using api::Workflow;
using Kind = NameDirectory::Kind;

namespace {

template <typename Value> Part<RuleDraft, Value> inPolicy(Value Policy::*member)
{
    return {[=](const RuleDraft &each) { return each.policy.*member; },
            [=](RuleDraft &each, const Value &value) { each.policy.*member = value; }};
}

RuleDialog *policyDialog(Session &session, NameDirectory &names, const Policy &policy,
                         QWidget *parent)
{
    const bool isNew = policy.id.isNull();
    const auto known = isNew ? std::nullopt : names.workflow(policy.workflowId);
    return new RuleDialog(session, names, policy, known.value_or(Workflow()),
                          isNew ? tr("Create rule")
                                : tr("Edit rule “%1”").arg(oneLine(policy.name)),
                          isNew ? tr("&Create rule") : tr("&Save rule"), parent);
}

RuleDialog *workflowDialog(Session &session, NameDirectory &names, const Workflow &workflow,
                           QWidget *parent)
{
    const bool isNew = workflow.id.isNull();
    return new RuleDialog(session, names, std::nullopt, workflow,
                          isNew ? tr("Create workflow")
                                : tr("Edit workflow “%1”").arg(oneLine(workflow.name)),
                          isNew ? tr("&Create workflow") : tr("&Save workflow"), parent);
}

/// Asks for the default channels, retrying while the server is busy. The server runs one dry run at
/// a time per user, and may still be working on one from a closed form.
void askForChannelsWhenFree(Session &session, int attempts, QObject *context,
                            const client::ResponseCallback<QStringList> &done)
{
    client::askForUsualChannels(
        session.apis().broker, context, [=, &session](const client::ApiResult<QStringList> &usual) {
            if (usual || usual.error().status != 503 ||
                usual.error().error.retryAfterSeconds == 0 || attempts == 1)
                return done(usual);
            QTimer::singleShot(std::chrono::milliseconds(300), context, [=, &session] {
                askForChannelsWhenFree(session, attempts - 1, context, done);
            });
        });
}

} // namespace

RuleDialog::RuleDialog(Session &session, NameDirectory &names, const std::optional<Policy> &policy,
                       const Workflow &workflow, const QString &title, const QString &sendText,
                       QWidget *parent)
    : FormFields(title, sendText, (policy ? policy->id : workflow.id).isNull(), parent),
      m_session(session), m_names(names),
      m_policyId(policy ? std::optional(policy->id) : std::nullopt),
      m_mayEditWorkflow(!policy || session.may(model::permissions::workflowEdit)),
      m_workflow{.value = workflow}, m_sendText(sendText), m_outcome(new RuleOutcome(this)),
      m_note(new Banner(this)), m_outranked(new Banner(this))
{
    const bool isNew = m_policyId.value_or(workflow.id).isNull();
    setObjectName(policy ? u"editPolicyDialog"_s : u"editWorkflowDialog"_s);
    if (policy)
        addConditions();
    else if (isNew)
        line(u"name"_s, tr("&Name"), &Workflow::name,
             {.tip = tr("Rules refer to the workflow by this name"),
              .whenEmpty = tr("Enter a name.")});
    if (m_mayEditWorkflow) {
        addApprovers();
        addChannels();
        addMore();
    } else {
        addWorkflowChoice();
        addPolicySettings();
    }
    addOutcome();
    names.refresh(Kind::Grants);
    begin(fields(), RuleDraft{workflow, policy.value_or(Policy())});
    if (isNew && policy && policy->selector.empty())
        m_conditions->addCondition();
    if (isNew && m_mayEditWorkflow)
        askForChannels();
}

void RuleDialog::onlyIfOwn()
{
    onlyIf(std::bind_front(&RuleDialog::hasOwnWorkflow, this));
}

void RuleDialog::addConditions()
{
    m_conditions = new ConditionsEditor(m_names, this);
    add(u"selector"_s, tr("&Where"), m_conditions, &ConditionsEditor::edited, {},
        {.fill = [this](const RuleDraft &each) { m_conditions->setValue(each.policy.selector); },
         .read = [this](RuleDraft &each) { each.policy.selector = m_conditions->value(); },
         .describe =
             [this](const RuleDraft &each) {
                 return whereOf(each.policy.selector, std::cref(m_names));
             },
         .problem = [this] { return m_conditions->problem(); }});
    addBesideLabel(*m_conditions, {m_conditions->adder()});
}

void RuleDialog::addApprovers()
{
    m_approvers = new ApproversEditor(m_names, this);
    add(u"further_groups"_s, tr("A&pprovers"), m_approvers, &ApproversEditor::edited, {},
        {.fill = [this](const RuleDraft &each) { m_approvers->setWorkflow(each); },
         .read = [this](RuleDraft &each) { m_approvers->read(each); },
         .describe = [this](const RuleDraft &each) { return needsOf(each, std::cref(m_names)); },
         .problem = [this] { return m_approvers->problem(); }});
    addBesideLabel(*m_approvers, {m_approvers->adder()});
    onlyIfOwn();
    const auto onCall = [this](const RuleDraft &each) {
        return each.emergencyRoleId ? m_names.nameOf(*each.emergencyRoleId) : tr("nobody");
    };
    addUnshown(tr("In an emergency"), {.describe = onCall});
}

void RuleDialog::addChannels()
{
    m_channels = new ChannelsEditor(this);
    add(u"notification_channels"_s, tr("No&tifications"), m_channels, &ChannelsEditor::edited, {},
        {.fill = [this](const RuleDraft &each) { m_channels->setValue(each.notificationChannels); },
         .read = [this](RuleDraft &each) { each.notificationChannels = m_channels->value(); },
         .describe = [](const RuleDraft &each) { return channelsText(each.notificationChannels); },
         .problem = [this] { return m_channels->problem(); }});
    addBesideLabel(*m_channels, {m_channels->adder()});
    onlyIfOwn();
}

void RuleDialog::offerChannels()
{
    m_offersChannels = true;
    askForChannels();
}

/// Fetches the default channels. This is itself a dry run, and the server refuses a second one
/// while the preview's is running, so call this before the preview starts.
void RuleDialog::askForChannels()
{
    constexpr int attempts = 6;
    // If this fails, the form just shows that nobody is notified.
    askForChannelsWhenFree(m_session, attempts, this, [this](const auto &usual) {
        if (!usual)
            return;
        m_usualChannels = *usual;
        if (usual->isEmpty() && m_offersChannels)
            m_note->showMessage(Tone::Info, tr("This server does not send email. Add the address "
                                               "of a Slack or Teams channel, or a webhook."));
        tickUsualChannels();
    });
}

void RuleDialog::tickUsualChannels()
{
    if (!m_usualChannels.isEmpty() && m_channels->value().isEmpty())
        m_channels->setValue(m_usualChannels);
}

void RuleDialog::addMore()
{
    QFormLayout &outer = form();
    auto *card = new QFrame(this);
    card->setProperty("role", u"card"_s);
    auto *folds = new QVBoxLayout(card);
    folds->setContentsMargins(0, 0, 0, 0);
    folds->setSpacing(0);
    addRow(tr("More"), card);
    const auto startFold = [&](const QString &name, const QString &title, const QString &tip) {
        auto *added = new Fold(name, title, tip, card);
        added->setProperty("role", u"line"_s);
        setTone(*added, folds->count() == 0 ? u"first"_s : QString());
        added->layout()->setContentsMargins(12, spacing::half, 12, spacing::half);
        added->button().setMinimumWidth(scaled(168));
        added->form().setRowWrapPolicy(QFormLayout::WrapLongRows);
        added->form().setHorizontalSpacing(spacing::two);
        added->form().setContentsMargins(spacing::half, spacing::half, 0, spacing::one);
        folds->addWidget(added);
        continueIn(*added);
        return added;
    };
    m_reasonFold = startFold(u"reasonFold"_s, tr("Reason and sign-in"),
                             tr("Show requirements for requesters and approvers"));
    addRequirements();
    m_timeFold = startFold(u"timeFold"_s, tr("Time limits"),
                           tr("Show time limits for requests, values and access"));
    addTimeLimits();
    m_plainFold = startFold(u"plainFold"_s, tr("Plain settings"),
                            tr("Show which values are visible without approval"));
    addPlainKeys();
    m_nameFold = startFold(u"nameFold"_s, m_policyId ? tr("Name and workflow") : tr("Status"),
                           tr("Show how other rules can use these settings"));
    if (m_policyId) {
        addPolicySettings();
        addWorkflowChoice();
    }
    addWorkflowState();
    // Inside the card, each label is on the same line as its field.
    for (QLabel *label : card->findChildren<QLabel *>()) {
        if (!label->buddy())
            continue;
        applyRole(*label, TextRole::Muted);
        label->setContentsMargins({});
        label->setMinimumHeight(scaled(32));
        label->buddy()->setMinimumHeight(scaled(32));
    }
    continueIn(outer);
    const auto lostDefault = [this] {
        return m_sharing->needsCopy() && m_workflow.value.isDefault && !typed().isDefault
                   ? tr("“Default” cannot be changed for this rule alone. Select it again, or "
                        "change all rules that share these settings.")
                   : QString();
    };
    m_sharing = add(u"shared"_s, {}, new SharingChoice(this), &SharingChoice::edited, {},
                    {.problem = lostDefault});
    onlyIf([this](const RuleDraft &each) {
        return m_sharing->hasOthers() && each.policy.workflowId == m_workflow.value.id;
    });
}

void RuleDialog::addPolicySettings()
{
    line(u"name"_s, tr("&Name"), inPolicy(&Policy::name),
         {.tip = tr("Shown on requests to explain why they need approval"),
          .placeholder = tr("Leave empty to name the rule after its location")});
    // These have no fields: the priority is changed with “Move”, and a saved rule's status with
    // “Disable”.
    addUnshown(
        tr("Priority"),
        {.fill =
             [this](const RuleDraft &each) {
                 if (m_priority != each.policy.priority)
                     m_priority.reset();
             },
         .read =
             [this](RuleDraft &each) {
                 each.policy.priority = m_priority.value_or(each.policy.priority);
             },
         .describe = [](const RuleDraft &each) { return QString::number(each.policy.priority); }});
    const auto status = [](const RuleDraft &each) {
        return each.policy.enabled ? tr("Enabled") : tr("Disabled");
    };
    if (m_policyId == QUuid())
        check(u"enabled"_s, tr("Status"), tr("Rule enabled"), inPolicy(&Policy::enabled),
              {.tip = tr("A disabled rule has no effect until you enable it")});
    else
        addUnshown(tr("Status"), {.describe = status});
}

void RuleDialog::addWorkflowChoice()
{
    const auto textOf = [this](const NameDirectory::Entry &entry) {
        const Workflow each = m_names.workflow(entry.first).value_or(Workflow());
        // With several roles, just show the number of approvals, because the list is too narrow for
        // their names.
        const QString needs = each.furtherGroups.empty()
                                  ? needsOf(each, std::cref(m_names))
                                  : tr("%1 approvals").arg(api::approvalsNeeded(each));
        return oneLine(u"%1 (%2)"_s.arg(entry.second, each.enabled ? needs : tr("disabled")));
    };
    // Don't preselect an existing workflow, because it might let requests through without approval.
    reference(u"workflow_id"_s, m_mayEditWorkflow ? tr("Wor&kflow") : tr("A&pprovers"),
              inPolicy(&Policy::workflowId), m_names, Kind::Workflows,
              {.tip = tr("Several rules can share approvers, channels and time limits"),
               .placeholder = m_mayEditWorkflow ? QString() : tr("Choose a workflow"),
               .whenEmpty = m_mayEditWorkflow ? QString() : tr("Choose a workflow.")},
              m_mayEditWorkflow ? tr("New workflow with these settings") : QString(), textOf)
        ->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
}

void RuleDialog::addSeconds(const QString &key, const QString &label,
                            std::int64_t Workflow::*member, const std::set<qint64> &usual,
                            const std::function<QString(qint64)> &textOf, const QString &tip)
{
    const auto offered = [=](const QVariant &chosen) {
        std::set<qint64> all = usual;
        // Also offer the current value, which may be an unusual one set with sbctl.
        all.insert(chosen.toLongLong());
        Choices choices;
        for (const qint64 seconds : all)
            choices.emplace_back(textOf(seconds), seconds);
        return choices;
    };
    choice(key, label,
           {[=](const RuleDraft &each) { return QVariant(qint64{each.*member}); },
            [=](RuleDraft &each, const QVariant &seconds) { each.*member = seconds.toLongLong(); }},
           offered, {.tip = tip});
}

void RuleDialog::addRequirements()
{
    check(u"allow_self_approval"_s, tr("&Own requests"),
          tr("Approvers can approve their own requests"), &Workflow::allowSelfApproval,
          {.name = tr("Approvers can approve their own requests")});
    check(u"require_justification"_s, tr("Reason"), tr("Re&quired"),
          &Workflow::requireJustification, {.name = tr("Reason required")});
    line(u"justification_pattern"_s, tr("Ticket pattern"), &Workflow::justificationPattern,
         {.tip = tr(
              "A regular expression. Requests are refused unless part of their reason matches it"),
          .placeholder = tr("Optional, such as \\bOPS-[0-9]+\\b")});
    line(u"justification_hint"_s, tr("Hint for requesters"), &Workflow::justificationHint,
         {.tip = tr(
              "Shown to requesters next to the reason field, and when a ticket number is missing"),
          .placeholder = tr("Optional, such as “Include the ticket number”")});
    addSeconds(
        u"fresh_login_seconds"_s, tr("&Last sign-in"), &Workflow::freshLoginSeconds,
        {0, 300, 900, 3'600, 28'800},
        [](qint64 each) {
            return each == 0 ? tr("Any time") : tr("Within the last %1").arg(durationText(each));
        },
        tr("How recently someone must have signed in to vote on a request or reveal a value"));
}

void RuleDialog::addTimeLimits()
{
    const auto limit = [this](const QString &key, const QString &label,
                              const Part<RuleDraft, std::int64_t> &seconds,
                              const QString &tip) { duration(key, label, seconds, {.tip = tip}); };
    limit(u"request_ttl_seconds"_s, tr("Requests e&xpire after"), &Workflow::requestTtlSeconds,
          tr("How long approvers have to decide"));
    addSeconds(
        u"max_access_seconds"_s, tr("Maximum access"), &Workflow::maxAccessSeconds,
        accessLengths(0),
        [](qint64 each) { return each == 0 ? tr("Single reveal") : api::accessLengthText(each); },
        tr("How long a requester can keep revealing values after a read is approved"));
    addSeconds(
        u"remind_after_seconds"_s, tr("Remind &by email"), &Workflow::remindAfterSeconds,
        {0, 900, 3'600, 14'400, 86'400, 259'200},
        [](qint64 each) {
            return each == 0 ? tr("Never") : tr("After %1").arg(durationText(each));
        },
        tr("Each approver receives one email listing everything that needs their attention"));
    limit(u"wrap_ttl_created_seconds"_s, tr("Delete &values after"),
          &Workflow::wrapTtlCreatedSeconds,
          tr("Pending change requests also expire after this time"));
    limit(u"wrap_ttl_approved_seconds"_s, tr("&Approval valid for"),
          &Workflow::wrapTtlApprovedSeconds,
          tr("An agent must pick up the request within this time"));
    limit(u"wrap_ttl_claimed_seconds"_s, tr("Minimum agent time"), &Workflow::wrapTtlClaimedSeconds,
          tr("Once an agent has started, the server keeps the values for at least this long"));
    limit(u"reveal_ttl_seconds"_s, tr("&Reveal within"),
          {api::revealTtlOf,
           [](RuleDraft &each, std::int64_t seconds) { each.revealTtlSeconds = seconds; }},
          tr("How long requesters have to reveal the values after an agent reads them"));
}

void RuleDialog::addPlainKeys()
{
    // Sort like the server, so that a different order doesn't count as a change.
    const auto setKeys = [](RuleDraft &each, const QStringList &keys) {
        each.plainKeys = keys;
        each.plainKeys.sort();
        each.plainKeys.removeDuplicates();
    };
    QLineEdit *field =
        words(u"plain_keys"_s, tr("Plain keys"),
              {[](const RuleDraft &each) { return each.plainKeys; }, setKeys},
              {.tip = tr("Exact key names, separated by spaces. Anyone who can list a secret, and "
                         "can request or approve it, sees these values without approval"),
               .placeholder = tr("Optional, such as LOG_LEVEL API_URL")});
    // The default limit could cut a name short, which would list a different key.
    field->setMaxLength(std::numeric_limits<int>::max());
}

void RuleDialog::addWorkflowState()
{
    line(u"description"_s, tr("Description"), &Workflow::description,
         {.tip = tr("Helps others choose a workflow for a rule"), .placeholder = tr("Optional")});
    onlyIfOwn();
    check(m_policyId ? u"workflow_enabled"_s : u"enabled"_s, tr("Workflow status"), tr("Enabled"),
          &Workflow::enabled, {.name = tr("Workflow enabled")});
    onlyIfOwn();
    check(u"is_default"_s, tr("&Default"), tr("Use this workflow when no rule matches"),
          &Workflow::isDefault);
    onlyIfOwn();
}

void RuleDialog::addOutcome()
{
    m_note->setObjectName(u"note"_s);
    const auto correct = [](RuleDraft &each, const api::PathCheck &mistake) {
        correctPlace(each.policy.selector, mistake);
    };
    m_preview = &preview(m_session, std::bind_front(&RuleDialog::callsOf, this),
                         m_policyId ? std::function(correct) : nullptr);
    m_preview->setPresenter([this](const PreviewResult &previewResult) {
        updateSendText();
        showDecision(previewResult.decision);
        return m_outcome->showPreviewResult(previewResult);
    });
    showDecision(std::nullopt);
    connect(m_preview, &ChangePreview::inputChanged, this, [this] { showDecision(std::nullopt); });
    m_outranked->setObjectName(u"outranked"_s);
    connect(m_outranked, &Banner::actionTriggered, this, [this] {
        RuleDraft draft = typed();
        m_priority = draft.policy.priority = m_otherPriority + 1;
        sendButton().setFocus();
        fillFields(draft);
    });
    showEffectOf(std::bind_front(&RuleDialog::follow, this),
                 [this](const RuleDraft &each, QWidget *owner) {
                     return grantApproverRole(m_session, m_names, each.policy.selector,
                                              settingsOf(each).value_or(Workflow()), owner);
                 });
    // Update the effect when the names change, because it names roles and counts their holders.
    if (m_approvers)
        connect(&m_names, &NameDirectory::changed, m_approvers, &ApproversEditor::edited);
    if (m_policyId)
        setDoubtCall(
            [this](const std::any &object, QObject *context, const auto &done) {
                doubt(std::any_cast<const RuleDraft &>(object), context, done);
            },
            [](const std::any &one, const std::any &other) {
                return std::any_cast<const RuleDraft &>(one) ==
                       std::any_cast<const RuleDraft &>(other);
            });
    QVBoxLayout &side = addSide();
    side.addWidget(m_outcome, 1);
    // Move the notes to the side column, where they don't cover any field.
    for (Banner *note : findChildren<Banner *>()) {
        if (note != &problemNote())
            side.addWidget(note);
    }
    reserveRoom(m_mayEditWorkflow ? 96 : 200);
}

void RuleDialog::showDecision(const std::optional<api::RuleDecision> &decision)
{
    if (!m_policyId)
        return;
    m_outcome->showDecision(decision);
    if (!decision || !decision->otherPriority)
        return m_outranked->hide();
    m_otherPriority = *decision->otherPriority;
    m_outranked->showMessage(decision->isOutranked() ? Tone::Warning : Tone::Info,
                             oneLine(decision->text), tr("Move above"));
}

RuleEffect RuleDialog::follow(const RuleDraft &draft)
{
    const NameOf nameOf = std::cref(m_names);
    const auto settings = settingsOf(draft);
    if (m_mayEditWorkflow)
        updateFoldSummaries(draft);
    updateSendText();
    if (!settings || (m_conditions && !m_conditions->problem().isEmpty())) {
        m_outcome->showRule(
            settings ? tr("Choose where the rule applies.") : tr("Choose who approves."), {}, {});
        return {};
    }
    const api::Selector &selector = draft.policy.selector;
    const QString needs = oneLine(needsOf(*settings, nameOf));
    const bool isStored = !m_workflow.entityTag.isEmpty();
    m_outcome->showRule(
        m_policyId ? ruleSentence(selector, oneLine(whereOf(selector, nameOf)), needs)
                   : workflowSentence(needs),
        allTermsOf(*settings, selector, nameOf),
        isStored ? differencesOf(fields().factsOf(RuleDraft{m_workflow.value, m_policy}),
                                 fields().factsOf(RuleDraft{*settings, policyOf(draft)}))
                 : std::vector<Difference>());
    const RuleEffect note = ruleNote(draft.policy, *settings);
    const QUuid role = roleWithTooFew(*settings, m_names);
    return role.isNull() ? note
                         : withHolders(note, nameOf(role), m_names.holdersOf(role).value_or(0));
}

void RuleDialog::updateFoldSummaries(const RuleDraft &draft)
{
    Sentence reason(!draft.justificationPattern.isEmpty() ? tr("Ticket required")
                    : draft.requireJustification          ? tr("Reason required")
                                                          : tr("Reason optional"));
    reason.addItem(draft.allowSelfApproval ? tr("self-approval allowed") : tr("no self-approval"));
    if (draft.freshLoginSeconds > 0)
        reason.addItem(tr("recent sign-in"));
    m_reasonFold->setSummary(reason.text);
    m_timeFold->setSummary(
        tr("Expires after %1 · %2")
            .arg(durationText(draft.requestTtlSeconds),
                 draft.maxAccessSeconds == 0
                     ? tr("single reveal")
                     : tr("access up to %1").arg(api::accessLengthText(draft.maxAccessSeconds))));
    m_plainFold->setSummary(draft.plainKeys.isEmpty() ? tr("All values hidden")
                                                      : plainKeysText(draft));
    const QString name =
        draft.policy.name.isEmpty() ? tr("Named automatically") : oneLine(draft.policy.name);
    const QString status = draft.enabled ? tr("Enabled") : tr("Disabled");
    m_nameFold->setSummary(m_policyId ? name : status);
    const bool isOwn = hasOwnWorkflow(draft);
    m_reasonFold->setVisible(isOwn);
    m_timeFold->setVisible(isOwn);
    m_plainFold->setVisible(isOwn);
    setTone(*m_nameFold, isOwn ? QString() : u"first"_s);
}

void RuleDialog::updateSendText()
{
    Workflow needed = settingsOf(typed()).value_or(Workflow());
    // Ignore the emergency role, because requests can be approved even if nobody has it.
    needed.emergencyRoleId.reset();
    if (m_preview->isRealLoss())
        sendButton().setText(m_policyId ? tr("&Save weaker rule") : tr("&Save weaker workflow"));
    else
        sendButton().setText(roleWithTooFew(needed, m_names).isNull() && !m_preview->isOutranked()
                                 ? m_sendText
                                 : tr("&Save anyway"));
}

QDialog *editPolicy(Session &session, NameDirectory &names, const Policy &policy, QWidget *parent)
{
    return policyDialog(session, names, policy, parent);
}

FormDialog *editWorkflow(Session &session, NameDirectory &names, const Workflow &workflow,
                         QWidget *parent)
{
    return workflowDialog(session, names, workflow, parent);
}

QDialog *addChannel(Session &session, NameDirectory &names, const Rule &rule, QWidget *parent)
{
    RuleDialog *dialog = rule.isPolicy() && session.may(model::permissions::policyEdit)
                             ? policyDialog(session, names, rule, parent)
                             : workflowDialog(session, names, rule.workflow, parent);
    dialog->offerChannels();
    return dialog;
}

} // namespace sb::console
