#include "cli/core/command_groups.h"
#include "cli/core/member_options.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/policy.h"
#include "shared/contract/routes.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString workflowIdMember = QStringLiteral("workflow_id");
const QString matchOption = QStringLiteral("--match");
const QString policyName = QStringLiteral("policy");

const QStringList &selectorKeys()
{
    static const QStringList keys{
        u"project"_s,           u"environment"_s,  u"environment_type"_s, u"provider_type"_s,
        u"secret_ref_prefix"_s, u"cluster_name"_s, u"kv_mount"_s,         u"type"_s};
    return keys;
}

const std::vector<MemberOption> &policyMemberOptions()
{
    static const std::vector<MemberOption> table{
        {u"--name"_s, u"TEXT"_s, u"New name"_s, u"name"_s},
        {u"--workflow"_s, u"WORKFLOW"_s, u"Workflow for matching requests"_s, workflowIdMember},
        {u"--priority"_s, u"N"_s, u"Higher-priority policies are evaluated first (default: 100)"_s,
         u"priority"_s, MemberForm::Integer},
        {u"--enabled"_s, u"yes|no"_s, u"Whether the policy is enabled"_s, u"enabled"_s,
         MemberForm::Flag},
    };
    return table;
}

std::vector<Option> policyOptions()
{
    std::vector<Option> options = optionsOf(policyMemberOptions());
    options.push_back(
        {.name = matchOption,
         .valueName = u"KEY=VALUE"_s,
         .help = u"Match only requests with this value; use none to match all requests"_s,
         .isRepeatable = true,
         .keys = selectorKeys()});
    return options;
}

QString aboutSelectors()
{
    return u"\n\nKeys for --match: %1. A request must match all the keys you specify."_s.arg(
        selectorKeys().join(u", "_s));
}

/// Options of `policy simulate` and the members that they set.
const std::vector<MemberOption> &simulatedMembers()
{
    static const std::vector<MemberOption> table{
        {u"--type"_s, u"patch|read"_s, u"Request type (default: patch)"_s, u"type"_s},
        {u"--project"_s, u"PROJECT"_s, u"The secret's project"_s, u"project_id"_s},
        {u"--environment"_s, u"ENVIRONMENT"_s, u"Environment in the project"_s, u"environment"_s},
        {u"--store"_s, u"STORE"_s, u"Name of the secret's store"_s, u"cluster_name"_s},
        {u"--reason"_s, u"TEXT"_s, u"Reason for the request"_s, u"justification"_s},
        {u"--for"_s, u"DURATION"_s, u"Access duration for --type read, such as 4h"_s,
         u"access_seconds"_s, MemberForm::Seconds},
    };
    return table;
}

/// Applies the options to the policy, and resolves the workflow's name to its ID.
QJsonObject policyFrom(Session &session, QJsonObject object, const Invocation &given)
{
    orStop(setMembers(object, policyMemberOptions(), given));
    if (given.has(matchOption)) {
        const auto selector = orStop(pairsFrom(given.options.value(matchOption)));
        const auto rules = withProjectId(session, selector);
        object.insert(u"selector"_s, rules);
    }
    if (given.has(u"--workflow"_s)) {
        const auto workflow = lookUpId(session, workflowRoutes, given.value(u"--workflow"_s));
        object.insert(workflowIdMember, workflow);
    }
    return object;
}

/// Prints a note. At a terminal, a prefix distinguishes it from the findings.
void printLintNote(const QString &text)
{
    printNote(terminalWidth() ? u"Note: "_s + text : text);
}

/// Prints notes about rules that cover more secrets than before or none at all, and about workflows
/// that notify nobody. These aren't necessarily mistakes, so they don't affect the exit code.
void printLintNotes(Session &session)
{
    const auto notes =
        session.get(contract::pathOf(routes::policiesLint), {{u"notes"_s, u"true"_s}});
    for (const QJsonValue &note : notes.value.toArray())
        printLintNote(terminalSafe(note[u"detail"].toString()));
}

int lint(Session &session, const Invocation &)
{
    session.requireLogin();
    const auto findings = session.get(contract::pathOf(routes::policiesLint));
    const bool hasNone = findings.value.toArray().isEmpty();
    if (hasNone && !isForPrograms(session))
        print(u"No problems found."_s);
    else
        (void)session.showList(
            findings.value,
            {{u"POLICY"_s, u"policy_name"_s}, {u"WHAT"_s, u"code"_s}, {u"WHY"_s, u"detail"_s}});
    try {
        printLintNotes(session);
    } catch (const Stop &) {
        printNote(u"Could not check for rules that have only one approver, cover more secrets than "
                  u"before, or cover none at all."_s);
    }
    return hasNone ? exit_codes::done : exit_codes::refused;
}

int simulate(Session &session, const Invocation &typed)
{
    const Invocation given = withTypeAndPath(session, typed);
    QJsonObject body{{u"target_provider_type"_s, given.argument(u"provider"_s)},
                     {u"target_secret_ref"_s, given.argument(u"secret"_s)}};
    QJsonObject config;
    orStop(setMembers(body, simulatedMembers(), given));
    // Catch this here, because the server would only warn that the workflow doesn't allow timed
    // access.
    if (given.has(u"--for"_s) && given.value(u"--type"_s) != "read"_L1)
        stop(u"--for only applies to reads. Add --type read."_s);
    orStop(setMembers(config, providerMemberOptions(), given));
    if (!config.isEmpty())
        body.insert(u"target_provider_config"_s, config);
    session.requireLogin();
    if (given.has(u"--store"_s) && given.value(u"--store"_s).isEmpty())
        body.insert(u"unnamed_store"_s, true);
    const auto simulated = withProjectId(session, body);
    const auto response = session.post(contract::pathOf(routes::policiesSimulate),
                                       QJsonDocument(simulated).toJson(QJsonDocument::Compact));
    return showExplanation(session, response.value);
}

} // namespace

std::vector<Command> policyCommands()
{
    std::vector<Option> simulated = optionsOf(simulatedMembers());
    for (Option &option : optionsOf(providerMemberOptions()))
        simulated.push_back(std::move(option));
    const Subject policy{
        .word = policyName, .sample = u"production"_s, .routes = policyRoutes, .hasEffect = true};
    const Form form{.options = policyOptions(), .fill = policyFrom};
    Command create = creating(
        policy, form,
        u"Create a policy that assigns a workflow to matching requests"_s + aboutSelectors(),
        u"production --workflow two-approvers --match environment_type=prod --priority 200"_s);
    create.run = [run = create.run](Session &session, const Invocation &given) {
        if (!given.has(u"--workflow"_s))
            stop(u"A policy requires a workflow. Specify one with --workflow WORKFLOW."_s);
        return run(session, given);
    };
    std::vector<Column> listed =
        listColumnsOf<api::Policy>({u"id", u"priority", u"name", u"enabled", u"workflow_id"});
    listed.insert(listed.end(), {{u"SELECTOR"_s, u"selector"_s, Shown::InPipes},
                                 {u"WHERE"_s, u"where_text|selector"_s, Shown::AtTerminal},
                                 {u"NEEDS"_s, u"needs_text"_s, Shown::AtTerminal}});
    return {
        listingAll(policy, u"List policies in evaluation order"_s, listed),
        showing(policy, u"Show a policy"_s,
                {{u"id"_s, u"id"_s},
                 {u"name"_s, u"name"_s},
                 {u"where"_s, u"where_text"_s, Shown::AtTerminal},
                 {u"needs"_s, u"needs_text"_s, Shown::AtTerminal},
                 {u"priority"_s, u"priority"_s},
                 {u"enabled"_s, u"enabled"_s},
                 {u"workflow"_s, u"workflow_id"_s},
                 {u"selector"_s, u"selector"_s},
                 {u"updated"_s, u"updated_at"_s}}),
        std::move(create),
        updating(policy, form,
                 u"Edit a policy\n\nOnly the settings you specify are changed."_s +
                     aboutSelectors(),
                 u"production --match project=shop --match environment=prod"_s),
        deleting(policy, u"Delete a policy"_s),
        listingUnpaged(policy, u"List who can approve requests under a policy"_s,
                       {{u"MAY APPROVE"_s, u"display_name"_s},
                        {u"THROUGH"_s, u"via_role"_s},
                        {u"ALL REQUESTS"_s, u"approves_all"_s},
                        {u"ROLES"_s, u"group_roles"_s, Shown::AtWideTerminal}},
                       {.word = u"approvers"_s,
                        .filters = {{.option = {policyName},
                                     .route = routes::policyApprovers,
                                     .find = policy.find}},
                        .examples = {policy.sample}}),
        {.words = {u"policy"_s, u"simulate"_s},
         .positionals = {u"provider"_s, u"secret"_s},
         .acceptsName = true,
         .options = std::move(simulated),
         .help = u"Show which policy a request would match and who could approve it\n\nThis does "
                 u"not create a request."_s,
         .examples = {u"sbctl policy simulate shop/prod/db --type read"_s,
                      u"sbctl policy simulate vault shop/db --project shop --environment prod"_s},
         .run = simulate},
        {.words = {u"policy"_s, u"lint"_s},
         .help = u"Find likely mistakes in rules\n\nGaps in an environment's monitoring are also "
                 u"reported. The exit code is 1 if any problems are found."_s,
         .examples = {u"sbctl policy lint"_s},
         .run = lint},
    };
}

} // namespace sb::cli
