#include "cli/admin/plain_key_options.h"
#include "cli/core/command_groups.h"
#include "cli/core/member_options.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "shared/api/no_role.h"
#include "shared/api/workflow.h"
#include "shared/contract/routes.h"

#include <algorithm>

#include <QJsonArray>
#include <QRegularExpression>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString groupsMember = u"further_groups"_s;
const QString emergencyMember = u"emergency_role_id"_s;
const QString plainKeysMember = u"plain_keys"_s;

const std::vector<MemberOption> &workflowMemberOptions()
{
    static const std::vector<MemberOption> table{
        {u"--description"_s, u"TEXT"_s, u"Purpose of the workflow; use none to clear it"_s,
         u"description"_s, MemberForm::Text, true},
        {u"--min-approvers"_s, u"N"_s,
         u"Number of approvals required; 0 approves every request immediately"_s,
         u"min_approvers"_s, MemberForm::Integer},
        {u"--approver-role"_s, u"ROLE"_s,
         u"Role that approvers must have; use none to allow anyone who can approve requests"_s,
         u"approver_role_id"_s, MemberForm::Text, true},
        {u"--further-group"_s, u"ROLE[=N]"_s,
         u"Also require N approvals from this role (default: 1). Specify up to two roles, or "
         u"“none”"_s,
         groupsMember, MemberForm::List},
        {u"--remind-after"_s, u"DURATION"_s,
         u"Time to wait before emailing a reminder to approvers who can still vote, such as 4h; 0 "
         u"turns reminders off"_s,
         u"remind_after_seconds"_s, MemberForm::Seconds},
        {u"--emergency-role"_s, u"ROLE"_s,
         u"Role that can approve without votes in an emergency, or none"_s, emergencyMember,
         MemberForm::Text, true},
        {u"--request-ttl"_s, u"DURATION"_s,
         u"How long a request waits for approval, such as 14d or 2h"_s, u"request_ttl_seconds"_s,
         MemberForm::Seconds},
        {u"--wrap-ttl-created"_s, u"DURATION"_s, u"How long new values are kept before approval"_s,
         u"wrap_ttl_created_seconds"_s, MemberForm::Seconds},
        {u"--wrap-ttl-approved"_s, u"DURATION"_s,
         u"How long an approved request waits for an agent to pick it up"_s,
         u"wrap_ttl_approved_seconds"_s, MemberForm::Seconds},
        {u"--wrap-ttl-claimed"_s, u"DURATION"_s,
         u"Minimum time to keep values after an agent starts the job"_s,
         u"wrap_ttl_claimed_seconds"_s, MemberForm::Seconds},
        {u"--reveal-ttl"_s, u"DURATION"_s,
         u"How long the requester has to reveal the requested values, such as 1d"_s,
         u"reveal_ttl_seconds"_s, MemberForm::Seconds},
        {u"--require-justification"_s, u"yes|no"_s, u"Whether requests require a reason"_s,
         u"require_justification"_s, MemberForm::Flag},
        {u"--justification-pattern"_s, u"REGEX"_s,
         uR"(Ticket number that each reason must contain, such as '\bOPS-[0-9]+\b', or none)"_s,
         u"justification_pattern"_s, MemberForm::Text, true},
        {u"--justification-hint"_s, u"TEXT"_s,
         u"Hint that tells requesters what to include in the reason, or none"_s,
         u"justification_hint"_s, MemberForm::Text, true},
        {u"--allow-self-approval"_s, u"yes|no"_s,
         u"Whether requesters can approve their own requests"_s, u"allow_self_approval"_s,
         MemberForm::Flag},
        {u"--fresh-login"_s, u"DURATION"_s,
         u"How recently users must have logged in to vote or reveal values, such as 15m; 0 means "
         u"no limit"_s,
         u"fresh_login_seconds"_s, MemberForm::Seconds},
        {u"--max-access"_s, u"DURATION"_s,
         u"Maximum access duration for a read, such as 8h; 0 allows a single reveal"_s,
         u"max_access_seconds"_s, MemberForm::Seconds},
        {addPlainOption, u"KEY"_s,
         u"Add a key whose value is shown without approval; use none to hide all keys"_s,
         plainKeysMember, MemberForm::List},
        {u"--notify"_s, u"CHANNEL"_s,
         u"Where to send notifications: webhook:URL, slack:URL, teams:URL, email:ADDRESS, "
         u"email:requester, email:approvers, or none"_s,
         u"notification_channels"_s, MemberForm::List},
        {u"--default"_s, u"yes|no"_s,
         u"Whether the workflow applies to requests that no policy matches"_s, u"is_default"_s,
         MemberForm::Flag},
        {u"--enabled"_s, u"yes|no"_s, u"Whether the workflow is enabled"_s, u"enabled"_s,
         MemberForm::Flag},
    };
    return table;
}

/// Parses each `ROLE[=N]` into an element of `further_groups`.
QJsonArray groupsFrom(Session &session, const QJsonArray &texts)
{
    static const QRegularExpression numbered(u"^(.+)=\\s*(-?[0-9]{1,9})\\s*$"_s);
    QJsonArray groups;
    for (const QJsonValue &text : texts) {
        const auto match = numbered.match(text.toString());
        const QString role = match.hasMatch() ? match.captured(1) : text.toString();
        groups.append(
            QJsonObject{{u"role_id"_s, lookUpId(session, roleRoutes, role)},
                        {u"min_approvers"_s, match.hasMatch() ? match.captured(2).toInt() : 1}});
    }
    return groups;
}

/// Applies the options to the workflow, and resolves role names to IDs.
QJsonObject workflowFrom(Session &session, QJsonObject object, const Invocation &given)
{
    const QJsonObject before = object;
    orStop(setMembers(object, workflowMemberOptions(), given));
    for (const MemberOption &set : workflowMemberOptions()) {
        if (!given.has(set.option) || !object.contains(set.member))
            continue;
        const QJsonValue value = object.value(set.member);
        if (set.member == groupsMember)
            object.insert(set.member, groupsFrom(session, value.toArray()));
        else if (set.member.endsWith("_role_id"_L1))
            object.insert(set.member, lookUpId(session, roleRoutes, value.toString()));
    }
    if (given.has(addPlainOption) || given.has(removePlainOption))
        object.insert(plainKeysMember,
                      QJsonArray::fromStringList(editedPlainKeys(
                          before.value(plainKeysMember).toVariant().toStringList(), given)));
    // Clear these members explicitly. If they were omitted, the server would keep their current
    // values.
    for (const auto &[member, nothing] :
         {std::pair(emergencyMember, api::noRoleId()), std::pair(u"justification_pattern"_s, u""_s),
          std::pair(u"justification_hint"_s, u""_s)}) {
        if (before.contains(member) && !object.contains(member))
            object.insert(member, nothing);
    }
    return object;
}

} // namespace

std::vector<Command> workflowCommands()
{
    std::vector<Column> columns{{u"id"_s, u"id"_s}, {u"name"_s, u"name"_s}};
    for (const MemberOption &member : workflowMemberOptions())
        columns.push_back({member.option.mid(2), member.member});
    const Subject workflow{.word = u"workflow"_s,
                           .sample = u"standard"_s,
                           .routes = workflowRoutes,
                           .hasEffect = true};
    Subject ownWorkflow = workflow;
    ownWorkflow.sample = u"two-approvers"_s;
    std::vector<Column> listed = listColumnsOf<api::Workflow>(
        {u"id", u"name", u"min_approvers", u"is_default", u"enabled", u"description"});
    listed.insert(listed.begin() + 3, {u"FURTHER ROLES"_s, groupsMember, Shown::AtWideTerminal});
    const Form form{.options = optionsOf(workflowMemberOptions()), .fill = workflowFrom};
    Form editForm = form;
    editForm.options.insert(
        std::ranges::find(editForm.options, addPlainOption, &Option::name) + 1,
        Option{removePlainOption, u"KEY"_s, u"Hide the value of a plain key again"_s, true});
    return {
        listingAll(workflow, u"List workflows by name"_s, listed),
        showing(workflow, u"Show a workflow"_s, columns),
        creating(workflow, form,
                 u"Create a workflow\n\nSettings you don't specify use their defaults. Run “sbctl "
                 u"workflow show” to see them."_s,
                 u"two-approvers --min-approvers 2 --approver-role shop-approver"_s),
        updating(workflow, editForm,
                 u"Edit a workflow\n\nOnly the settings you specify are changed. Existing requests "
                 u"keep the rules that applied when they were created."_s,
                 u"two-approvers --request-ttl 14d"_s),
        deleting(ownWorkflow, u"Delete a workflow that no policy uses"_s),
    };
}

} // namespace sb::cli
