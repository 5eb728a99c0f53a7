#include "cli/admin/plain_key_options.h"
#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/own_permissions.h"
#include "cli/core/session.h"
#include "cli/inventory/stores.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/rule_api.h"
#include "shared/contract/routes.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

bool namesNobody(const api::ProtectionInput &input)
{
    return input.approvers.isEmpty() && input.approverGroups.isEmpty();
}

api::ProtectionInput protectionIn(const Invocation &given)
{
    api::ProtectionInput input{.folder = given.argument(u"folder"_s),
                               .approvers = given.options.value(u"--approver"_s),
                               .approverGroups = given.options.value(u"--approver-group"_s),
                               .production = given.has(u"--production"_s),
                               .plainKeys = plainKeysIn(given, addPlainOption),
                               .weaken = given.has(u"--weaken"_s),
                               .anyway = given.has(u"--anyway"_s),
                               .dryRun = true};
    if (input.plainKeys.contains("none"_L1))
        stop(u"--plain only adds keys here. To hide them, use “sbctl workflow update”."_s);
    if (namesNobody(input) && !input.production && !input.plainKeys.isEmpty())
        stop(u"Specify the approvers with --approver or --approver-group. To add plain keys to a "
             u"folder that is already protected, you can also use “sbctl workflow update”."_s);
    if (namesNobody(input) && (!input.production || given.has(u"--approvals"_s)))
        stop(u"Specify the approvers with --approver or --approver-group."_s);
    if (given.has(u"--approvals"_s))
        input.approvals = given.value(u"--approvals"_s).toInt();
    if (input.approvals < 1 || input.approvals > api::maxApprovers)
        stop(u"--approvals must be a number from 1 to %1."_s.arg(api::maxApprovers));
    return input;
}

void printProtectionPlan(const api::Protection &plan)
{
    for (const QString &step : plan.steps)
        print(terminalSafe(step));
    if (!plan.steps.isEmpty())
        print({});
    for (const QString &line : plan.effect.displayLines() + plan.notes)
        print(terminalSafe(line));
}

/// Prints the server's objections to the plan. Returns whether the given options override all of
/// them.
bool printObjections(const api::Protection &plan)
{
    bool areAccepted = true;
    for (const api::Objection &objection : plan.objections) {
        const QString prefix = objection.isMixed ? QString() : u"Warning: "_s;
        printError(terminalSafe(objection.isAccepted ? prefix + objection.text
                                                     : u"%1 To continue, pass --%2."_s.arg(
                                                           objection.text, objection.needs)));
        areAccepted = areAccepted && objection.isAccepted;
    }
    return areAccepted;
}

/// Warns about stores whose default mount may be wrong. A wrong mount makes a folder look empty,
/// and --anyway would then protect nothing.
void printMountNotes(Session &session)
{
    const auto me = [&] { return session.get(contract::pathOf(contract::routes::me)).value; };
    if (!mayList(contract::routes::stores, me))
        return;
    for (const api::Store &store : fetchStores(session)) {
        if (!store.mountNote.isEmpty())
            printError(terminalSafe(
                u"Check the store %1 first. %2"_s.arg(storeTitle(store), mountAdvice(store))));
    }
}

int endWithPlan(Session &session, const api::Protection &plan, bool isPossible)
{
    if (session.form() == OutputForm::Json)
        (void)session.showObject(plan.source, {});
    printError(u"Nothing was changed."_s);
    return isPossible ? exit_codes::done : exit_codes::conflict;
}

bool asksAboutPlan(const Session &session, const Invocation &given)
{
    return session.form() != OutputForm::Json && asksAbout(given, Concern::Routine);
}

/// A script needs no confirmation, because --weaken and --anyway already cover likely mistakes.
void confirmPlan(const Invocation &given)
{
    confirm(given, {.concern = Concern::Routine, .question = u"Apply these changes?"_s});
}

int protectFolder(Session &session, const Invocation &given)
{
    api::ProtectionInput input = protectionIn(given);
    session.requireLogin();
    const client::RuleApi rules(session.api());
    const bool isJson = session.form() == OutputForm::Json;
    auto tried = session.tryCall(rules.protect, input);
    if (!tried && namesNobody(input) && tried.error().error.code == core::ErrorCode::InvalidValue)
        stop(terminalSafe(
            u"%1 Use --approver or --approver-group."_s.arg(tried.error().error.message)));
    const api::Protection plan = session.orStop(std::move(tried));
    if (!isJson)
        printProtectionPlan(plan);
    const bool isPossible = printObjections(plan);
    if (plan.secrets == 0)
        printMountNotes(session);
    if (!isPossible || given.has(u"--dry-run"_s))
        return endWithPlan(session, plan, isPossible);
    if (!plan.steps.isEmpty() && asksAboutPlan(session, given))
        confirmPlan(given);
    // Use the folder from the plan, so that we protect the store that the user saw, even if a
    // discovery has found others since.
    input.folder = plan.folder;
    input.dryRun = false;
    const api::Protection saved = session.orStop(session.tryCall(rules.protect, input));
    if (isJson)
        return session.showObject(saved.source, {});
    // New requests may have arrived while the user was reading the plan, so print the note about
    // existing requests again if it changed.
    if (const QString &kept = saved.effect.keptRules;
        !kept.isEmpty() && kept != plan.effect.keptRules)
        print(terminalSafe(kept));
    print(terminalSafe(
        u"%1 %2"_s.arg(saved.steps.isEmpty() ? u"Nothing to do."_s : u"Saved."_s, saved.text)));
    return exit_codes::done;
}

/// Uses a dry run to check whether the environment could be deleted too. This only decides whether
/// to show a hint, so a failure must not stop the command.
bool canDeleteEnvironment(Session &session, api::ProtectionRemoval input)
{
    input.environment = true;
    input.dryRun = true;
    const client::RuleApi rules(session.api());
    return static_cast<bool>(session.tryCall(rules.unprotect, input));
}

int unprotectFolder(Session &session, const Invocation &given)
{
    api::ProtectionRemoval input{.folder = given.argument(u"folder"_s),
                                 .environment = given.has(u"--environment"_s),
                                 .weaken = given.has(u"--weaken"_s),
                                 .dryRun = true};
    session.requireLogin();
    const client::RuleApi rules(session.api());
    const bool isJson = session.form() == OutputForm::Json;
    const api::Protection plan = session.orStop(session.tryCall(rules.unprotect, input));
    if (!isJson)
        printProtectionPlan(plan);
    if (!isJson && !input.environment && !plan.environment.isEmpty() &&
        canDeleteEnvironment(session, input))
        print(u"To delete the environment too, pass --environment."_s);
    // At a terminal, confirming the prompt accepts the displayed effect, so --weaken isn't needed.
    const bool asks = !given.has(u"--dry-run"_s) && asksAboutPlan(session, given);
    const bool isPossible = asks || printObjections(plan);
    if (!isPossible || given.has(u"--dry-run"_s))
        return endWithPlan(session, plan, isPossible);
    if (asks)
        confirmPlan(given);
    input.folder = plan.folder;
    input.weaken =
        input.weaken || !std::ranges::all_of(plan.objections, &api::Objection::isAccepted);
    input.dryRun = false;
    const api::Protection saved = session.orStop(session.tryCall(rules.unprotect, input));
    if (isJson)
        return session.showObject(saved.source, {});
    // Someone may have edited an object while the user was reading the plan, so print any new
    // notes.
    for (const QString &note : saved.notes) {
        if (!plan.notes.contains(note))
            print(terminalSafe(note));
    }
    print(terminalSafe(u"Saved. %1"_s.arg(saved.text)));
    return exit_codes::done;
}

} // namespace

std::vector<Command> protectCommands()
{
    const Option dryRun{u"--dry-run"_s, {}, u"Show the changes and their effect without saving"_s};
    const Option yes = withoutQuestionOption();
    return {
        {.words = {u"protect"_s},
         .positionals = {u"folder"_s},
         .options = {{u"--approver"_s, u"EMAIL"_s, u"Person who can approve"_s, true},
                     {u"--approver-group"_s, u"GROUP"_s,
                      u"Identity provider group whose members can approve"_s, true},
                     {u"--approvals"_s, u"N"_s, u"Number of approvals required (default: 1)"_s},
                     {u"--production"_s, {}, u"Mark the folder's environment as production"_s},
                     {addPlainOption, u"KEY"_s,
                      u"Key whose value is shown without approval; requires --weaken"_s, true},
                     {u"--weaken"_s,
                      {},
                      u"Allow weakening rules or moving the folder out of another environment"_s},
                     {u"--anyway"_s,
                      {},
                      u"Continue even if the folder has no known secrets or too few approvers"_s},
                     dryRun,
                     yes},
         .help = u"Give a folder of secrets its own approvers\n\nThis shows the effect first, then "
                 u"creates a project, an environment, a role with its grants, a workflow and a "
                 u"policy. Either all of them are created or none are. Specify the folder the same "
                 u"way as a secret name, such as shop/prod/ or eu:shop/prod/. A folder is limited "
                 u"to its mount, but eu: by itself covers every mount in that store. If you pass "
                 u"--production without approvers, the folder uses your production rule "
                 u"instead.\n\nRun the command again to replace the approvers and the number of "
                 u"approvals. Plain keys that are already listed stay listed. The exit code is 6 "
                 u"if --weaken or --anyway is required, if the command would overwrite something "
                 u"that was created manually, or if you add a plain key to a shared workflow."_s,
         .examples =
             {u"sbctl protect shop/prod/ --approver-group leads --approvals 2 --production"_s},
         .run = protectFolder},
        {.words = {u"unprotect"_s},
         .positionals = {u"folder"_s},
         .options = {{u"--environment"_s,
                      {},
                      u"Also delete the environment that was created for the folder"_s},
                     {u"--weaken"_s,
                      {},
                      u"Allow weakening rules when running in a script or with --yes"_s},
                     dryRun,
                     yes},
         .help = u"Remove a folder's protection\n\nThis shows the effect first, then deletes the "
                 u"policy, workflow, role and grants that “sbctl protect” created. Anything that "
                 u"was changed manually or is used elsewhere is kept and listed.\n\nThe exit code "
                 u"is 6 if --weaken is required, if a request still needs the role, or if the "
                 u"policy or environment must be kept."_s,
         .examples = {u"sbctl unprotect shop/prod/"_s},
         .run = unprotectFolder}};
}

} // namespace sb::cli
