#include "console/forms/record_form.h"
#include "console/pages/records.h"
#include "console/policies/channels_editor.h"
#include "console/requests/submit/access_field.h"
#include "console/tables/columns.h"
#include "console/texts/workflow_text.h"
#include "shared/api/access_text.h"
#include "shared/client/trial_calls.h"
#include "shared/client/usual_channels.h"
#include "shared/model/permission.h"

#include <set>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Workflow;
using Kind = NameDirectory::Kind;

namespace {

QString workflowStateText(const Workflow &workflow)
{
    if (!workflow.enabled)
        return tr("Disabled");
    return workflow.isDefault ? tr("Enabled, default") : tr("Enabled");
}

QString deciderText(const Workflow &workflow)
{
    if (workflow.minApprovers == 0)
        return tr("Nobody decides");
    return workflow.allowSelfApproval ? tr("Approvers decide") : tr("Others decide");
}

/// Without approvals, a request never waits for a decision.
std::int64_t secondsToDecide(const Workflow &workflow)
{
    return workflow.minApprovers == 0 ? 0 : workflow.requestTtlSeconds;
}

std::vector<Column<Workflow>> workflowColumns(const NameOf &nameOf)
{
    const auto deadline = [](const Workflow &row, const auto &textOf) {
        return secondsToDecide(row) == 0 ? QString() : textOf(secondsToDecide(row));
    };
    return {nameColumn(u"name"_s, tr("Name"), 176, &Workflow::name),
            {.id = u"state"_s,
             .title = tr("Status"),
             .text = workflowStateText,
             .width = 152,
             .tone = [](const Workflow &row) { return row.enabled ? Tone::Good : Tone::Muted; },
             .icon = [](const Workflow &row) { return row.enabled ? u"done"_s : u"cancel"_s; }},
            {.id = u"quorum"_s,
             .title = tr("Approvals"),
             .text = [=](const Workflow &row) { return quorumText(row, nameOf); },
             .width = 264},
            textColumn(u"self"_s, tr("Own requests"), 144, deciderText),
            {.id = u"deadline"_s,
             .title = tr("Expires after"),
             .text = [=](const Workflow &row) { return deadline(row, durationText); },
             .width = 112,
             .less =
                 [](const Workflow &left, const Workflow &right) {
                     return secondsToDecide(left) < secondsToDecide(right);
                 },
             .exact =
                 [=](const Workflow &row) {
                     return deadline(row, [](auto seconds) { return QString::number(seconds); });
                 }},
            timeColumn(u"updated"_s, tr("Changed"), 136, &Workflow::updatedAt)};
}

std::vector<Fact> workflowFacts(const Workflow &workflow, const NameDirectory &names)
{
    const QStringList users = names.policiesOf(workflow.id);
    const bool areKnown = !names.entries(Kind::Policies).empty();
    return {
        {tr("Effect"), workflowEffect(workflow, std::cref(names)).text},
        {tr("Used by"), areKnown && users.isEmpty() ? tr("No policy") : users.join(u", "_s)},
        {tr("Description"), workflow.description},
        {tr("Status"), workflow.enabled ? tr("Enabled") : tr("Disabled")},
        {tr("Reason"), workflow.requireJustification || !workflow.justificationPattern.isEmpty()
                           ? tr("Required")
                           : tr("Optional")},
        {tr("Ticket pattern"), workflow.justificationPattern, true},
        {tr("Hint for requesters"), workflow.justificationHint},
        {tr("Values deleted"),
         tr("%1 after the request, %2 after its approval, and no sooner than %3 after an agent "
            "has started")
             .arg(durationText(workflow.wrapTtlCreatedSeconds),
                  durationText(workflow.wrapTtlApprovedSeconds),
                  durationText(workflow.wrapTtlClaimedSeconds))},
        {tr("Reveal within"),
         tr("%1 after an agent has read the values").arg(durationText(api::revealTtlOf(workflow)))},
        {tr("Reminds after"),
         workflow.remindAfterSeconds > 0 ? durationText(workflow.remindAfterSeconds) : QString()},
        {tr("Notifies"), channelsText(workflow.notificationChannels)},
        {tr("Changed"), exactText(workflow.updatedAt)}};
}

Confirmation workflowRemoval(const Workflow &workflow)
{
    return {.title = tr("Remove workflow “%1”?").arg(oneLine(workflow.name)),
            .what = tr("It cannot be restored. Pending requests keep its rules."),
            .action = tr("&Remove workflow"),
            .name = workflow.name};
}

/// A value that sbctl has set is offered, too.
Choices freshLogins(const QVariant &chosen)
{
    Choices choices;
    for (const qint64 seconds : std::set<qint64>{0, 300, 900, 3'600, 28'800, chosen.toLongLong()})
        choices.emplace_back(seconds == 0 ? tr("At any time")
                                          : tr("At most %1 ago").arg(durationText(seconds)),
                             seconds);
    return choices;
}

Choices maxAccessChoices(const QVariant &chosen)
{
    Choices choices;
    for (const qint64 seconds : accessLengths(chosen.toLongLong()))
        choices.emplace_back(seconds == 0 ? tr("One reveal")
                                          : tr("Up to %1").arg(api::accessLengthText(seconds)),
                             seconds);
    return choices;
}

void addTicketRule(RecordForm<Workflow> &form)
{
    form.line(u"justification_pattern"_s, tr("Ticket pattern"), &Workflow::justificationPattern,
              {.tip = tr("A regular expression. A request is refused unless its reason "
                         "contains a match"),
               .placeholder = tr("Optional, like \\bOPS-[0-9]+\\b. Leave empty for any text.")});
    form.line(u"justification_hint"_s, tr("Hint for requesters"), &Workflow::justificationHint,
              {.tip = tr("Requesters see it at the reason, and when a ticket number is missing"),
               .placeholder = tr("Optional, such as: Name the ticket, like OPS-123")});
}

void addLongestAccess(RecordForm<Workflow> &form)
{
    form.choice(
        u"max_access_seconds"_s, tr("Longest access"),
        {[](const Workflow &each) { return QVariant(qint64{each.maxAccessSeconds}); },
         [](Workflow &each, const QVariant &seconds) {
             each.maxAccessSeconds = seconds.toLongLong();
         }},
        maxAccessChoices,
        {.tip = tr(
             "For how long one approval can let the requester of a read reveal the values again")});
}

/// Returns a new role with what an approver needs, as far as the user can hand it on.
api::Role approverRoleOf(const Session &session)
{
    QStringList permissions{model::permissions::secretApprove, model::permissions::secretList};
    permissions.removeIf([&session](const QString &each) { return !session.may(each); });
    return {.permissions = permissions};
}

void addChannels(RecordForm<Workflow> &form, Session &session, bool isNew)
{
    auto *editor = new ChannelsEditor(&form);
    // Without an answer, as from an older server, the form shows that nobody is told.
    if (isNew)
        client::askForUsualChannels(session.apis().people, editor, [editor](const auto &usual) {
            if (usual && !usual->isEmpty() && editor->value().isEmpty())
                editor->setValue(*usual);
        });
    form.add(u"notification_channels"_s, tr("No&tify"), editor, &ChannelsEditor::edited, {},
             {.fill = [=](const Workflow &each) { editor->setValue(each.notificationChannels); },
              .read = [=](Workflow &each) { each.notificationChannels = editor->value(); },
              .tell = [](const Workflow &each) { return channelsText(each.notificationChannels); },
              .problem = [=] { return editor->problem(); }});
}

/// Adds role and number of a further group. They appear once the group before it has a role.
void addGroup(RecordForm<Workflow> &form, NameDirectory &names, std::size_t at,
              const QString &roleLabel, const QString &numberLabel)
{
    const QString key = u"further_groups/%1/"_s.arg(at);
    const auto exists = [at](const Workflow &each) { return at < each.furtherGroups.size(); };
    const auto groupOf = [=](const Workflow &each) {
        return exists(each) ? each.furtherGroups[at] : api::ApproverGroup();
    };
    const auto setRole = [at](Workflow &each, const QUuid &role) {
        api::ApproverGroups &groups = each.furtherGroups;
        if (at > groups.size())
            return;
        groups.resize(role.isNull() ? at : std::max(groups.size(), at + 1));
        if (!role.isNull() && groups[at].roleId != role)
            groups[at] = {.roleId = role};
    };
    form.reference(
            key + u"role_id"_s, roleLabel,
            {[=](const Workflow &each) { return groupOf(each).roleId; }, setRole}, names,
            Kind::Roles,
            {.tip = tr("Users with this role must approve, too. A person counts for one group")},
            tr("None"))
        ->setObjectName(u"groupRole%1"_s.arg(at));
    form.onlyIf([at](const Workflow &each) { return at <= each.furtherGroups.size(); });
    auto *number = new QSpinBox(&form);
    number->setRange(1, api::maxApprovers);
    form.add(key + u"min_approvers"_s, numberLabel, number, &QSpinBox::valueChanged,
             {.tip = tr("Number of people from this group who must approve"),
              .name = tr("Approvals from the %1").arg(QString(roleLabel).remove(u'&'))},
             {.fill = [=](const Workflow &each) { number->setValue(groupOf(each).minApprovers); },
              .read =
                  [=](Workflow &each) {
                      if (exists(each))
                          each.furtherGroups[at].minApprovers = number->value();
                  },
              .tell =
                  [=](const Workflow &each) {
                      return exists(each) ? QString::number(groupOf(each).minApprovers) : QString();
                  }})
        ->setObjectName(u"groupNumber%1"_s.arg(at));
    form.onlyIf(exists);
}

/// A value that sbctl has set is offered, too.
Choices reminderTimes(const QVariant &chosen)
{
    Choices choices;
    for (const qint64 seconds :
         std::set<qint64>{0, 900, 3'600, 14'400, 86'400, 259'200, chosen.toLongLong()})
        choices.emplace_back(seconds == 0 ? tr("Never") : tr("After %1").arg(durationText(seconds)),
                             seconds);
    return choices;
}

/// Adds what helps when no approver is there.
void addAbsence(RecordForm<Workflow> &form, NameDirectory &names)
{
    const auto isOfUse = [](const Workflow &each) { return each.minApprovers > 0; };
    form.choice(u"remind_after_seconds"_s, tr("Remind &by mail"),
                {[](const Workflow &each) { return QVariant(qint64{each.remindAfterSeconds}); },
                 [](Workflow &each, const QVariant &seconds) {
                     each.remindAfterSeconds = seconds.toLongLong();
                 }},
                reminderTimes,
                {.tip = tr("Each approver gets one mail with everything that waits for them")});
    form.onlyIf(isOfUse);
    form.reference(
        u"emergency_role_id"_s, tr("Emer&gency role"), &Workflow::emergencyRoleId, names,
        Kind::Roles,
        {.tip = tr(
             "Users with this role can approve without votes. An approver must review it later")},
        tr("Nobody"));
    form.onlyIf(isOfUse);
}

void addTimeLimits(RecordForm<Workflow> &form)
{
    form.duration(u"request_ttl_seconds"_s, tr("Requests e&xpire after"),
                  &Workflow::requestTtlSeconds,
                  {.tip = tr("The time that approvers have for a decision")});
    form.duration(u"wrap_ttl_created_seconds"_s, tr("Delete &values after"),
                  &Workflow::wrapTtlCreatedSeconds,
                  {.hint = tr("Undecided changes expire then, too.")});
    form.duration(u"wrap_ttl_approved_seconds"_s, tr("&Approval valid for"),
                  &Workflow::wrapTtlApprovedSeconds,
                  {.tip = tr("An agent must start within this time")});
    form.duration(u"wrap_ttl_claimed_seconds"_s, tr("Agent &has at least"),
                  &Workflow::wrapTtlClaimedSeconds,
                  {.tip = tr("Once an agent has started, the server keeps the values for at "
                             "least this time")});
    form.duration(u"reveal_ttl_seconds"_s, tr("Reveal &within"),
                  {api::revealTtlOf,
                   [](Workflow &each, std::int64_t seconds) {
                       // Otherwise the server's own rule has the same result, and older servers
                       // refuse the member.
                       if (seconds != api::revealTtlOf(each))
                           each.revealTtlSeconds = seconds;
                   }},
                  {.tip = tr("The time that requesters have after an agent has read the values")});
}

} // namespace

PageEntry workflowsPage()
{
    return pageOf({.id = u"workflows"_s,
                   .title = tr("Workflows"),
                   .icon = u"workflow"_s,
                   .permission = model::permissions::workflowEdit},
                  workflows);
}

Record<Workflow> workflows(Session &session, NameDirectory &names)
{
    const auto form = [&](const Workflow &workflow, QWidget *parent) {
        return editWorkflow(session, names, workflow, parent);
    };
    return {
        .one = tr("workflow"),
        .many = tr("workflows"),
        .empty = {.title = tr("No workflows"),
                  .detail = tr("A workflow defines who must approve a request.")},
        .columns = workflowColumns(std::cref(names)),
        .title = &Workflow::name,
        .facts = [&](const Workflow &workflow) { return workflowFacts(workflow, names); },
        .names = {Kind::Roles, Kind::Policies},
        .list = callOf(session, &BrokerApis::rules, &client::RuleApi::workflows),
        .creation = {.name = u"newWorkflow"_s,
                     .text = tr("&Create workflow…"),
                     .what = tr("Defines the approvals and time limits of requests"),
                     .dialog = form,
                     .notice = always(tr("Workflow created. Choose it in a policy to use it."))},
        .actions = {
            {.name = u"editWorkflow"_s,
             .text = tr("&Edit…"),
             .what = tr("Changes apply to new requests; pending requests keep their rules"),
             .icon = u"settings"_s,
             .dialog = form,
             .notice = always(tr("Workflow saved. It applies to new requests.")),
             .isUsual = true},
            {.name = u"deleteWorkflow"_s,
             .text = tr("&Remove…"),
             .what = tr("Only possible if no policy uses the workflow"),
             .question = workflowRemoval,
             .call = callById(session, &BrokerApis::rules, &client::RuleApi::removeWorkflow),
             .notice = always(tr("Workflow removed.")),
             .isShown = [](const Workflow &row) { return !row.isSystem && !row.isDefault; },
             .isPossible = [&](const Workflow &row) { return names.policiesOf(row.id).isEmpty(); },
             .isDangerous = true}}};
}

RuleEffect withHolders(const RuleEffect &effect, const Workflow &workflow,
                       const NameDirectory &names)
{
    const QUuid role = roleWithTooFew(workflow, names);
    return role.isNull()
               ? effect
               : withHolders(effect, names.nameOf(role), names.holdersOf(role).value_or(0));
}

FormDialog *editWorkflow(Session &session, NameDirectory &names, const Workflow &workflow,
                         QWidget *parent, const api::Scope &selector)
{
    const bool isNew = workflow.id.isNull();
    auto *form = new RecordForm<Workflow>(
        u"editWorkflowDialog"_s,
        isNew ? tr("Create workflow") : tr("Edit workflow “%1”").arg(oneLine(workflow.name)),
        isNew ? tr("&Create workflow") : tr("&Save"), workflow, parent);
    if (isNew)
        form->line(u"name"_s, tr("&Name"), &Workflow::name,
                   {.tip = tr("Policies refer to the workflow by this name"),
                    .whenEmpty = tr("Enter a name.")});
    form->line(u"description"_s, tr("Descr&iption"), &Workflow::description,
               {.tip = tr("Helps others to choose a workflow for a policy"),
                .placeholder = tr("Optional")});
    form->number(u"min_approvers"_s, tr("A&pprovals"), &Workflow::minApprovers, 0, 100,
                 {.tip = tr("Number of different people who must approve a request")});
    form->reference(u"approver_role_id"_s, tr("Approver &role"), &Workflow::approverRoleId, names,
                    Kind::Roles, {.tip = tr("Only users with this role can approve")},
                    tr("Any role that can approve"));
    if (session.may(model::permissions::roleEdit))
        form->offerCreation(tr("Create rol&e…"), tr("Creates a role for these approvers"), names,
                            Kind::Roles, [&session](const Workflow &, QWidget *owner) {
                                return editRole(session, approverRoleOf(session), owner);
                            });
    addGroup(*form, names, 0, tr("&2nd group"), tr("Approvals &from it"));
    addGroup(*form, names, 1, tr("&3rd group"), tr("Approvals fro&m it"));
    form->check(u"allow_self_approval"_s, tr("&Own requests"),
                tr("Approvers can approve their own requests"), &Workflow::allowSelfApproval,
                {.name = tr("Approvers can approve their own requests")});
    form->check(u"require_justification"_s, tr("Reason"), tr("Re&quired"),
                &Workflow::requireJustification, {.name = tr("Reason required")});
    form->choice(
        u"fresh_login_seconds"_s, tr("&Last sign-in"),
        {[](const Workflow &each) { return QVariant(qint64{each.freshLoginSeconds}); },
         [](Workflow &each, const QVariant &seconds) {
             each.freshLoginSeconds = seconds.toLongLong();
         }},
        freshLogins,
        {.tip = tr("Who decides a request or reveals a value must have signed in within this "
                   "time")});
    addChannels(*form, session, isNew);
    form->check(u"enabled"_s, tr("Stat&us"), tr("Enabled"), &Workflow::enabled,
                {.name = tr("Enabled")});
    form->fold(tr("Shows ticket numbers, reminders, emergencies, time limits, the longest access, "
                  "and whether this "
                  "is the default workflow"));
    addTicketRule(*form);
    addAbsence(*form, names);
    addTimeLimits(*form);
    addLongestAccess(*form);
    form->check(u"is_default"_s, tr("&Default"), tr("Use for requests that no policy matches"),
                &Workflow::isDefault);
    form->tellEffect(
        [&names](const Workflow &typed) {
            return withHolders(workflowEffect(typed, std::cref(names)), typed, names);
        },
        std::bind_front(grantApproverRole, std::ref(session), std::ref(names), selector));
    form->preview(session, [isNew](const Workflow &typed) {
        // No policy uses a new workflow yet.
        return isNew && !typed.isDefault ? TrialCalls() : TrialCalls{client::trial::saving(typed)};
    });
    names.refresh(Kind::Grants);
    return form->start(
        700, {.get = callOf(session, &BrokerApis::rules, &client::RuleApi::workflow),
              .create = callOf(session, &BrokerApis::rules, &client::RuleApi::createWorkflow),
              .replace = callOf(session, &BrokerApis::rules, &client::RuleApi::replaceWorkflow)});
}

} // namespace sb::console
