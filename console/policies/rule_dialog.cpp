#include "console/policies/rule_dialog.h"

#include "console/policies/approvers_editor.h"
#include "console/requests/submit/access_field.h"
#include "console/style/icon.h"
#include "console/texts/workflow_text.h"
#include "shared/api/access_text.h"
#include "shared/client/usual_channels.h"
#include "shared/model/permission.h"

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

/// The server makes one dry run at a time for a user, and may still work on that of a closed form.
void askForChannelsWhenFree(Session &session, int attempts, QObject *context,
                            const client::PeopleCallback<QStringList> &done)
{
    client::askForUsualChannels(
        session.apis().people, context, [=, &session](const client::ApiResult<QStringList> &usual) {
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
      m_workflow{.value = workflow}, m_note(new Banner(this))
{
    const bool isNew = m_policyId.value_or(workflow.id).isNull();
    setObjectName(policy ? u"editPolicyDialog"_s : u"editWorkflowDialog"_s);
    if (policy)
        bounds(u"selector"_s, tr("&Where"), inPolicy(&Policy::selector),
               ScopeEditor::selectorKeys(), names,
               {.tip = tr("A request must match every field that you fill in")});
    else if (isNew)
        line(u"name"_s, tr("&Name"), &Workflow::name,
             {.tip = tr("Rules refer to the workflow by this name"),
              .whenEmpty = tr("Enter a name.")});
    if (m_mayEditWorkflow) {
        addApprovers();
        addChannels();
        addSharing();
    } else {
        addWorkflowChoice();
    }
    fold(tr("Shows the name, the priority, reasons, reminders, emergencies and time limits"));
    if (policy)
        addPolicySettings();
    if (m_mayEditWorkflow) {
        addRequirements();
        addTimeLimits();
        addWorkflowState();
    }
    explainEffect();
    m_note->setObjectName(u"note"_s);
    m_note->hide();
    addBelowForm(*m_note);
    names.refresh(Kind::Grants);
    begin(fields(), RuleDraft{workflow, policy.value_or(Policy())});
    if (isNew && m_mayEditWorkflow)
        askForChannels();
}

void RuleDialog::onlyIfOwn(bool needsVotes)
{
    onlyIf([=, this](const RuleDraft &each) {
        return hasOwnWorkflow(each) && (!needsVotes || each.minApprovers > 0);
    });
}

void RuleDialog::addApprovers()
{
    auto *editor = new ApproversEditor(m_names, this);
    add(u"further_groups"_s, tr("Who a&pproves"), editor, &ApproversEditor::edited, {},
        {.fill = [=](const RuleDraft &each) { editor->show(each); },
         .read = [=](RuleDraft &each) { editor->read(each); },
         .tell = [this](const RuleDraft &each) { return needsOf(each, std::cref(m_names)); }});
    onlyIfOwn();
    if (!m_session.may(model::permissions::roleEdit))
        return;
    auto *button = new QPushButton(icon(u"add"_s), tr("Create rol&e…"), this);
    button->setObjectName(u"create-approver_role_id"_s);
    button->setToolTip(tr("Creates a role for the first group"));
    button->setAutoDefault(false);
    editor->findChild<QComboBox *>(u"approver_role_id"_s)
        ->parentWidget()
        ->layout()
        ->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, editor] {
        // What an approver needs, as far as the user can hand it on.
        QStringList needed{model::permissions::secretApprove, model::permissions::secretList};
        needed.removeIf([this](const QString &each) { return !m_session.may(each); });
        FormDialog *dialog = editRole(m_session, {.permissions = needed}, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &FormDialog::made, editor, &ApproversEditor::chooseRole);
        dialog->open();
    });
}

void RuleDialog::addChannels()
{
    m_channels = new ChannelsEditor(this);
    add(u"notification_channels"_s, tr("&Tell by"), m_channels, &ChannelsEditor::edited, {},
        {.fill = [this](const RuleDraft &each) { m_channels->setValue(each.notificationChannels); },
         .read = [this](RuleDraft &each) { each.notificationChannels = m_channels->value(); },
         .tell = [](const RuleDraft &each) { return channelsText(each.notificationChannels); },
         .problem = [this] { return m_channels->problem(); }});
    onlyIfOwn();
}

void RuleDialog::offerChannels()
{
    m_offersChannels = true;
    askForChannels();
}

/// This is a dry run, which the server would refuse during that of the preview. So it comes first.
void RuleDialog::askForChannels()
{
    constexpr int attempts = 6;
    // Without an answer, as from an older server, the form shows that nobody is told.
    askForChannelsWhenFree(m_session, attempts, this, [this](const auto &usual) {
        if (!usual)
            return;
        m_usualChannels = *usual;
        if (usual->isEmpty() && m_offersChannels)
            m_note->show(Tone::Info, tr("This server sends no e-mails. Add the address of a "
                                        "channel in Slack or Teams, or of a webhook."));
        tickUsualChannels();
    });
}

void RuleDialog::tickUsualChannels()
{
    if (!m_usualChannels.isEmpty() && m_channels->value().isEmpty())
        m_channels->setValue(m_usualChannels);
}

void RuleDialog::addSharing()
{
    const auto answers = [this](const QVariant &) {
        return Choices{{tr("Change all %1 rules").arg(m_sharers + 1), true},
                       {tr("Change only this rule"), false}};
    };
    choice(u"shared"_s, tr("Other rules s&hare these settings"), &RuleDraft::isForAll, answers,
           {.tip = tr("Otherwise this rule gets a workflow of its own"),
            .whenEmpty = tr("Choose which rules change."),
            .name = tr("Rules that change")})
        ->setPlaceholderText(tr("Choose"));
    onlyIf([this](const RuleDraft &each) { return m_sharers > 0 && changesWorkflow(each); });
}

void RuleDialog::addPolicySettings()
{
    line(u"name"_s, tr("&Name"), inPolicy(&Policy::name),
         {.tip = tr("Requests show it as the reason for their approvals"),
          .placeholder = tr("Optional. Leave empty to name it after its place.")});
    number(u"priority"_s, tr("Pr&iority"), inPolicy(&Policy::priority), -1'000'000, 1'000'000,
           {.hint = tr("Rules with a higher priority come first, then the older ones.")});
    check(u"enabled"_s, tr("Stat&us"), tr("Enabled"), inPolicy(&Policy::enabled),
          {.name = tr("Enabled")});
    if (!m_mayEditWorkflow)
        return;
    addWorkflowChoice();
    offerCreation(tr("Create work&flow…"), tr("Creates a workflow that several rules can use"),
                  m_names, Kind::Workflows, [this](const RuleDraft &each, QWidget *owner) {
                      return editWorkflow(m_session, m_names, {.name = each.policy.name}, owner);
                  });
}

void RuleDialog::addWorkflowChoice()
{
    const auto textOf = [this](const NameDirectory::Entry &entry) {
        const Workflow each = m_names.workflow(entry.first).value_or(Workflow());
        return oneLine(u"%1 (%2)"_s.arg(
            entry.second, each.enabled ? needsOf(each, std::cref(m_names)) : tr("disabled")));
    };
    // No existing workflow is preset, because it could let requests through without approval.
    reference(u"workflow_id"_s, m_mayEditWorkflow ? tr("Wor&kflow") : tr("Who a&pproves"),
              inPolicy(&Policy::workflowId), m_names, Kind::Workflows,
              {.tip = tr("Several rules can share approvers, channels and time limits"),
               .placeholder = m_mayEditWorkflow ? QString() : tr("Choose a workflow"),
               .whenEmpty = m_mayEditWorkflow ? QString() : tr("Choose a workflow.")},
              m_mayEditWorkflow ? tr("A new one, as in this form") : QString(), textOf)
        ->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
}

void RuleDialog::addSeconds(const QString &key, const QString &label,
                            std::int64_t Workflow::*member, const std::set<qint64> &usual,
                            const std::function<QString(qint64)> &textOf, const QString &tip)
{
    const auto offered = [=](const QVariant &chosen) {
        std::set<qint64> all = usual;
        // A value that sbctl has set is offered, too.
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
    onlyIfOwn();
    check(u"require_justification"_s, tr("Reason"), tr("Re&quired"),
          &Workflow::requireJustification, {.name = tr("Reason required")});
    onlyIfOwn();
    line(
        u"justification_pattern"_s, tr("Ticket pattern"), &Workflow::justificationPattern,
        {.tip = tr("A regular expression. A request is refused unless its reason contains a match"),
         .placeholder = tr("Optional, like \\bOPS-[0-9]+\\b. Leave empty for any text.")});
    onlyIfOwn();
    line(u"justification_hint"_s, tr("Hint for requesters"), &Workflow::justificationHint,
         {.tip = tr("Requesters see it at the reason, and when a ticket number is missing"),
          .placeholder = tr("Optional, such as: Name the ticket, like OPS-123")});
    onlyIfOwn();
    addSeconds(
        u"fresh_login_seconds"_s, tr("&Last sign-in"), &Workflow::freshLoginSeconds,
        {0, 300, 900, 3'600, 28'800},
        [](qint64 each) {
            return each == 0 ? tr("At any time") : tr("At most %1 ago").arg(durationText(each));
        },
        tr("Who decides a request or reveals a value must have signed in within this time"));
    onlyIfOwn();
    addSeconds(
        u"remind_after_seconds"_s, tr("Remind &by mail"), &Workflow::remindAfterSeconds,
        {0, 900, 3'600, 14'400, 86'400, 259'200},
        [](qint64 each) {
            return each == 0 ? tr("Never") : tr("After %1").arg(durationText(each));
        },
        tr("Each approver gets one mail with everything that waits for them"));
    onlyIfOwn(true);
    reference(u"emergency_role_id"_s, tr("Emer&gency role"), &Workflow::emergencyRoleId, m_names,
              Kind::Roles,
              {.tip = tr("Users with this role can approve without votes. An approver must review "
                         "it later")},
              tr("Nobody"));
    onlyIfOwn(true);
}

void RuleDialog::addTimeLimits()
{
    const auto limit = [this](const QString &key, const QString &label,
                              const Part<RuleDraft, std::int64_t> &seconds, const QString &tip) {
        duration(key, label, seconds, {.tip = tip});
        onlyIfOwn();
    };
    limit(u"request_ttl_seconds"_s, tr("Requests e&xpire after"), &Workflow::requestTtlSeconds,
          tr("The time that approvers have for a decision"));
    limit(u"wrap_ttl_created_seconds"_s, tr("Delete &values after"),
          &Workflow::wrapTtlCreatedSeconds, tr("Undecided changes expire then, too"));
    limit(u"wrap_ttl_approved_seconds"_s, tr("&Approval valid for"),
          &Workflow::wrapTtlApprovedSeconds, tr("An agent must start within this time"));
    limit(u"wrap_ttl_claimed_seconds"_s, tr("Agent has at least"), &Workflow::wrapTtlClaimedSeconds,
          tr("Once an agent has started, the server keeps the values for at least this time"));
    limit(u"reveal_ttl_seconds"_s, tr("&Reveal within"),
          {api::revealTtlOf,
           [](RuleDraft &each, std::int64_t seconds) {
               // Otherwise the server's own rule has the same result, and older servers refuse the
               // member.
               if (seconds != api::revealTtlOf(each))
                   each.revealTtlSeconds = seconds;
           }},
          tr("The time that requesters have after an agent has read the values"));
    addSeconds(
        u"max_access_seconds"_s, tr("Longest access"), &Workflow::maxAccessSeconds,
        accessLengths(0),
        [](qint64 each) {
            return each == 0 ? tr("One reveal") : tr("Up to %1").arg(api::accessLengthText(each));
        },
        tr("For how long one approval can let the requester of a read reveal the values again"));
    onlyIfOwn();
}

void RuleDialog::addWorkflowState()
{
    line(
        u"description"_s, tr("Description"), &Workflow::description,
        {.tip = tr("Helps others to choose a workflow for a rule"), .placeholder = tr("Optional")});
    onlyIfOwn();
    check(m_policyId ? u"workflow_enabled"_s : u"enabled"_s, tr("Status of the workflow"),
          tr("Enabled"), &Workflow::enabled, {.name = tr("Workflow enabled")});
    onlyIfOwn();
    check(u"is_default"_s, tr("&Default"), tr("Use the workflow for requests that no rule fits"),
          &Workflow::isDefault);
    onlyIfOwn();
}

void RuleDialog::explainEffect()
{
    const auto chosen = [this](const RuleDraft &each) {
        return hasOwnWorkflow(each) ? std::optional<Workflow>(each)
                                    : m_names.workflow(each.policy.workflowId);
    };
    const QString usualText = sendButton().text();
    tellEffect(
        [=, this](const RuleDraft &each) {
            const NameOf nameOf = std::cref(m_names);
            const RuleEffect effect = m_policyId ? policyEffect(each.policy, chosen(each), nameOf)
                                                 : workflowEffect(each, nameOf);
            Workflow needed = chosen(each).value_or(Workflow());
            const QUuid role = roleWithTooFew(needed, m_names);
            // Requests can be approved even if nobody has the emergency role.
            needed.emergencyRoleId.reset();
            const bool canBeMet = roleWithTooFew(needed, m_names).isNull();
            sendButton().setText(canBeMet ? usualText : tr("&Save anyway"));
            return role.isNull()
                       ? effect
                       : withHolders(effect, nameOf(role), m_names.holdersOf(role).value_or(0));
        },
        [=, this](const RuleDraft &each, QWidget *owner) {
            return grantApproverRole(m_session, m_names, each.policy.selector,
                                     chosen(each).value_or(Workflow()), owner);
        });
    const auto tried = std::bind_front(&RuleDialog::callsOf, this);
    if (!m_policyId)
        return preview(m_session, tried);
    preview(m_session, tried, [](RuleDraft &each, const api::PathCheck &mistake) {
        correctPlace(each.policy.selector, mistake);
    });
    setDoubtCall(
        [this](const std::any &object, QObject *context, const auto &done) {
            doubt(std::any_cast<const RuleDraft &>(object), context, done);
        },
        [](const std::any &one, const std::any &other) {
            return std::any_cast<const RuleDraft &>(one) == std::any_cast<const RuleDraft &>(other);
        });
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
