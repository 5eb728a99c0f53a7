#include "cli/config/channel_urls.h"
#include "cli/config/config_apply.h"
#include "cli/config/config_review.h"
#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/effect_notice.h"
#include "cli/core/yaml_text.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/object_json.h"
#include "shared/contract/routes.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <set>

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString fileOption = QStringLiteral("-f");
const QString pruneOption = QStringLiteral("--prune");
const QString dryRunOption = QStringLiteral("--dry-run");
const QString grantsOption = QStringLiteral("--grants");
const QString storesOption = QStringLiteral("--stores");
const QString shortenUrlsOption = QStringLiteral("--shorten-urls");
const QString fullUrlsOption = QStringLiteral("--full-urls");
const QString weakenOption = QStringLiteral("--weaken");
const QString failIfWeakerOption = QStringLiteral("--fail-if-weaker");

void printLine(const QString &text)
{
    printError(terminalSafe(text));
}

/// Reads the files given with -f. If they contain errors, exits with the usage code, because exit
/// code 1 means that there are differences.
ConfigSource readFiles(const Invocation &given)
{
    const QStringList paths = given.options.value(fileOption);
    if (paths.isEmpty())
        stop(u"Specify a file or directory with -f, or use -f - for standard input."_s);
    auto source = ConfigSource::from(orStop(readConfigFiles(paths)));
    if (!source) {
        for (const ConfigFinding &error : source.error())
            printLine(error.line());
        throw Stop{exit_codes::usage};
    }
    return std::move(*source);
}

/// The changes that applying the files would make.
struct Proposal
{
    ConfigSource source;
    ConfigState state;
    std::vector<ConfigStep> steps = {};
    Review review = {};
    /// The files contain grants, but the caller isn't allowed to read the server's grants.
    bool lacksGrants = false;
    /// Whether someone will review the changes before they're applied. If so, the full effect is
    /// shown.
    bool isReviewed = false;

    [[nodiscard]] bool isDenied(std::size_t step) const { return review.denied.contains(step); }

    /// Returns whether there are steps that the caller may carry out.
    [[nodiscard]] bool hasWork() const { return steps.size() > review.denied.size(); }

    /// Returns the exit code for applying the plan, assuming that no further errors occur.
    [[nodiscard]] int exitCode() const
    {
        if (!review.errors.empty())
            return exit_codes::usage;
        return lacksGrants || !review.denied.empty() ? exit_codes::forbidden : exit_codes::done;
    }
};

/// Returns whether the document has a section that contains or refers to projects. Roles and
/// workflows don't count, because everyone can see all of them.
bool dependsOnProjects(const ConfigDocument &document)
{
    return document.projects || document.policies || document.mappings || document.grants ||
           document.groupRoles;
}

bool holdsEverywhere(const api::SignedInUser &caller, const QString &permission)
{
    return caller.may(permission) &&
           std::ranges::any_of(caller.grants, [&](const api::Grant &grant) {
               return grant.scope.empty() && grant.permissions.contains(permission);
           });
}

Proposal propose(Session &session, const Invocation &given, bool isReviewed)
{
    auto source = readFiles(given);
    session.requireLogin();
    const bool hasGrants =
        source.document().grants.has_value() || source.document().groupRoles.has_value();
    auto state = ConfigState::fetch(session, hasGrants ? Grants::Read : Grants::Skip);
    if (dependsOnProjects(source.document()))
        state.requireFullView();
    if (source.document().stores)
        state.fetchStores(session);
    source.rename(state.named(source.document()));
    ConfigPlan plan = planOf(
        state.document(), source.document(),
        {.prunes = given.has(pruneOption),
         .kept = state.kept(),
         .caller = state.caller().email,
         .leftoverGrants = state.leftoverGrants(),
         .seesWorkflowUrls = holdsEverywhere(state.caller(), model::permissions::workflowEdit),
         .seesWatchUrls = holdsEverywhere(state.caller(), model::permissions::projectEdit)});
    const bool lacksGrants = hasGrants && !state.document().grants;
    auto review = reviewOf(session, state, source, plan);
    return Proposal{.source = std::move(source),
                    .state = std::move(state),
                    .steps = std::move(plan.steps),
                    .review = std::move(review),
                    .lacksGrants = lacksGrants,
                    .isReviewed = isReviewed};
}

/// Prints one line for each reason why steps were denied, listing the first few affected steps.
void showDenied(const Proposal &proposal)
{
    constexpr qsizetype maxNamed = 5;
    std::map<QString, QStringList> titles;
    for (const auto &[at, denial] : proposal.review.denied)
        titles[denial.reason].append(titleOf(proposal.steps[at].object, proposal.steps[at].name));
    for (const auto &[reason, denied] : titles) {
        QString named = denied.mid(0, maxNamed).join(u", "_s);
        if (denied.size() > maxNamed)
            named += u" and %1 more"_s.arg(denied.size() - maxNamed);
        printLine(u"Not allowed: %1. %2"_s.arg(named, reason));
    }
    if (proposal.lacksGrants)
        printLine(u"Not allowed: The “grants” and “group_roles” sections were ignored. Reading "
                  u"them requires the user.edit permission."_s);
}

void showPlannedEffect(const Proposal &proposal)
{
    const std::optional<api::Effect> &effect = proposal.review.effect;
    if (!effect)
        return;
    // Don't print path mistakes here, because they already appear among the warnings.
    QStringList mistakes;
    for (const api::PathCheck &path : effect->paths) {
        if (path.isMistake())
            mistakes.append(path.text);
        else if (proposal.isReviewed && path.state != api::PathState::Unknown)
            printLine(path.text);
    }
    if (!proposal.isReviewed)
        return warnOfEffect(*effect, mistakes);
    for (const api::RuleDecision &decision : effect->decisions) {
        if (decision.otherPolicyId && !decision.isShadowed)
            printLine(decision.text);
    }
    for (const QString &line : effect->displayLines())
        printLine(line);
}

void showLosses(const Proposal &proposal)
{
    const Review &review = proposal.review;
    if (review.losses) {
        for (const api::AccessLoss &loss : *review.losses)
            printLine(u"Warning: "_s + loss.text);
    } else if (review.errors.empty() &&
               std::ranges::contains(proposal.steps, StepKind::Delete, &ConfigStep::kind)) {
        printLine(
            u"Warning: The server did not check who would lose access because of these changes."_s);
    }
}

/// Returns true if the plan weakens a rule, or if the server can't determine whether it does.
bool mayWeaken(const Proposal &proposal)
{
    const Review &review = proposal.review;
    if (!review.errors.empty() || (!proposal.hasWork() && !review.isForbidden()))
        return false;
    return !review.effect || review.effect->isWeaker;
}

QString weakeningText(const Proposal &proposal)
{
    const std::optional<api::Effect> &effect = proposal.review.effect;
    if (!effect)
        return u"The server cannot determine whether these changes weaken rules. This check "
               u"requires permission to make all of the changes. If you have many changes, apply "
               u"them in smaller batches."_s;
    return effect->isMixed ? u"These changes replace approvers or relax a requirement, which "
                             u"counts as weakening a rule."_s
                           : u"These changes weaken rules."_s;
}

/// Prints everything but the steps, on standard error.
void showReview(const Proposal &proposal)
{
    const Review &review = proposal.review;
    for (const ConfigFinding &error : review.errors)
        printLine(error.line());
    for (const ConfigFinding &warning : review.warnings)
        printLine(u"Warning: "_s + warning.line());
    showDenied(proposal);
    showPlannedEffect(proposal);
    showLosses(proposal);
    if (review.errors.empty() && review.checkedSteps < proposal.steps.size())
        printLine(u"The server checked %1 of %2 changes. The rest will be checked when they are "
                  u"applied."_s.arg(review.checkedSteps)
                      .arg(proposal.steps.size()));
}

void showSteps(const std::vector<ConfigStep> &steps)
{
    // Scripts read the piped wording.
    if (steps.empty())
        print(terminalWidth() ? u"No changes."_s : u"nothing to do"_s);
    for (const ConfigStep &step : steps) {
        for (const QString &line : linesOf(step))
            print(terminalSafe(line));
    }
}

QJsonArray findingsAsJson(const std::vector<ConfigFinding> &findings)
{
    QJsonArray list;
    for (const ConfigFinding &finding : findings)
        list.append(finding.json());
    return list;
}

template <typename Object> QJsonObject objectAsJson(const Object &object)
{
    codec::JsonWriter json;
    api::writeObject(json, object);
    return QJsonDocument::fromJson(json.take()).object();
}

/// Prints the plan as JSON. `applied` has the indexes of the saved steps, or is null if the plan is
/// only being shown.
void showJson(const Proposal &proposal, const std::set<std::size_t> *applied)
{
    QJsonArray changes;
    for (std::size_t at = 0; at < proposal.steps.size(); ++at) {
        const ConfigStep &step = proposal.steps[at];
        QJsonObject change = jsonOf(step);
        const FilePosition position = proposal.source.positionOf(step.object, step.name);
        if (position.line > 0) {
            change.insert(u"file"_s, position.file);
            change.insert(u"line"_s, position.line);
        }
        if (proposal.isDenied(at))
            change.insert(u"denied"_s, proposal.review.denied.at(at).reason);
        if (applied)
            change.insert(u"applied"_s, applied->contains(at));
        changes.append(change);
    }
    QJsonObject all{{u"changes"_s, changes},
                    {u"errors"_s, findingsAsJson(proposal.review.errors)},
                    {u"warnings"_s, findingsAsJson(proposal.review.warnings)}};
    if (proposal.review.effect)
        all.insert(u"effect"_s, objectAsJson(*proposal.review.effect));
    if (proposal.review.losses) {
        QJsonArray losses;
        for (const api::AccessLoss &loss : *proposal.review.losses)
            losses.append(objectAsJson(loss));
        all.insert(u"losses"_s, losses);
    }
    (void)writeOutput(QJsonDocument(all).toJson(QJsonDocument::Indented));
}

/// Shows the plan, or its errors if there are any.
void show(const Session &session, const Proposal &proposal)
{
    if (session.form() == OutputForm::Json)
        showJson(proposal, nullptr);
    else if (proposal.review.errors.empty())
        showSteps(proposal.steps);
    showReview(proposal);
}

/// Returns the `joined` type and name of each store that a selector, target or scope refers to.
/// The type is empty if the reference has none.
std::set<QString> storeReferencesIn(const QJsonObject &file)
{
    std::set<QString> references;
    QList<QJsonValue> pending{QJsonValue(file)};
    while (!pending.isEmpty()) {
        const QJsonValue value = pending.takeLast();
        if (const QString name = value["cluster_name"_L1].toString(); !name.isEmpty())
            references.insert(joined(value["provider_type"_L1].toString(), name));
        for (const QJsonValue &element : value.toArray())
            pending.append(element);
        for (const QJsonValue &member : value.toObject())
            pending.append(member);
    }
    return references;
}

/// Warns if the export refers to a store by an alias. Aliases aren't exported, and `apply` can't
/// catch this later, because it only warns about unknown store names once the target server has
/// stores.
void warnAboutAliases(Session &session, ConfigState &state, const QJsonObject &file)
{
    const std::set<QString> references = storeReferencesIn(file);
    if (references.empty() || !state.mayListStores())
        return;
    if (!state.document().stores) {
        // The export itself doesn't need the stores, so it must work even if they can't be listed.
        const auto probe =
            session.tryGet(contract::pathOf(contract::routes::stores), {{u"limit"_s, u"1"_s}});
        if (!probe)
            return printLine(u"Warning: Could not check for former store names: "_s +
                             probe.error().toText());
        state.fetchStores(session);
    }
    for (const auto &[key, name] : state.storeAliases().asKeyValueRange()) {
        const QString type = firstOf(key);
        const QString alias = key.sliced(joined(type, {}).size());
        if (references.contains(key) || references.contains(joined({}, alias)))
            printLine(u"Warning: This export refers to the %1 store %2 by its former name %3. "
                      "Aliases aren't exported, so change cluster_name to %2 before you apply "
                      "it to another server."_s.arg(type, core::quoted(name), core::quoted(alias)));
    }
}

int exportConfig(Session &session, const Invocation &given)
{
    if (given.has(fullUrlsOption) && given.has(shortenUrlsOption))
        stop(u"Use either %1 or %2, not both."_s.arg(fullUrlsOption, shortenUrlsOption));
    session.requireLogin();
    // Grants are opt-in, because another server may not know the users and would then reject the
    // file.
    const bool wantsGrants = given.has(grantsOption);
    auto state = ConfigState::fetch(session, wantsGrants ? Grants::Read : Grants::Skip);
    state.requireFullView();
    if (wantsGrants && !state.document().grants)
        stop(u"Exporting grants requires the user.edit permission."_s, exit_codes::forbidden);
    // Stores are opt-in too, because another server may not know them.
    if (given.has(storesOption))
        state.fetchStores(session);
    const QJsonObject whole = fileFrom(state.document());
    if (given.has(fullUrlsOption) && containsShortenedUrl(whole))
        stop(u"Exporting full URLs requires workflow.edit for the channels of workflows, and "
             u"project.edit for those of environments."_s,
             exit_codes::forbidden);
    const QJsonObject file = given.has(fullUrlsOption) ? whole : withShortenedUrls(whole);
    warnAboutAliases(session, state, file);
    (void)writeOutput(session.form() == OutputForm::Json
                          ? QJsonDocument(file).toJson(QJsonDocument::Indented)
                          : yamlFrom(file));
    return exit_codes::done;
}

int diff(Session &session, const Invocation &given)
{
    const auto proposal = propose(session, given, true);
    show(session, proposal);
    if (!proposal.review.errors.empty())
        return exit_codes::usage;
    if (given.has(failIfWeakerOption) && mayWeaken(proposal)) {
        printLine(weakeningText(proposal));
        return exit_codes::weaker;
    }
    return proposal.steps.empty() ? proposal.exitCode() : exit_codes::refused;
}

int carryOut(Session &session, Proposal &proposal, bool isTogether, bool failIfWeaker)
{
    const bool isJson = session.form() == OutputForm::Json;
    // List each step as it's saved if the output is piped, because scripts read that list. At a
    // terminal, the user has just read the plan, so only list the steps to show progress when
    // they're applied in batches.
    const bool listsSteps = !isJson && !(isTogether && terminalWidth());
    if (listsSteps)
        print({});
    // Start with as many steps as the dry run managed.
    const auto batchSize =
        isTogether ? std::nullopt
                   : std::optional(std::max<std::size_t>(proposal.review.checkedSteps, 1));
    std::set<std::size_t> applied;
    const api::Effect reviewed = proposal.review.effect.value_or(api::Effect());
    const ApplyRules rules{.skips = [&](std::size_t at) { return proposal.isDenied(at); },
                           .finished =
                               [&](std::size_t at) {
                                   applied.insert(at);
                                   if (listsSteps)
                                       print(terminalSafe(linesOf(proposal.steps[at]).first()));
                               },
                           .batchSize = batchSize,
                           .shownEffect = reviewed.displayLines() + reviewed.lines,
                           .failIfWeaker = failIfWeaker};
    const int code = applySteps(session, proposal.state, proposal.steps, rules);
    if (!isJson && !listsSteps && code == exit_codes::done)
        print(applied.size() == 1 ? u"Saved 1 change."_s
                                  : u"Saved %1 changes."_s.arg(applied.size()));
    if (isJson)
        showJson(proposal, &applied);
    if (code != exit_codes::done || proposal.exitCode() == exit_codes::done)
        return code;
    printLine(u"All other changes were applied. To apply the rest, someone with the required "
              u"permissions must run “sbctl apply”."_s);
    return proposal.exitCode();
}

int apply(Session &session, const Invocation &given)
{
    const bool isDryRun = given.has(dryRunOption);
    const bool isJson = session.form() == OutputForm::Json;
    if (isJson && !isDryRun && !given.has(confirmOption))
        stop(u"sbctl does not prompt with -o json. Pass --yes or --dry-run."_s);
    auto proposal = propose(session, given, isDryRun || !given.has(confirmOption));
    const bool isPossible =
        proposal.review.errors.empty() && !proposal.review.isForbidden() && proposal.hasWork();
    const bool isWeaker = isPossible && mayWeaken(proposal);
    // Answering the prompt accepts the displayed effect, so --weaken is only needed without one.
    const bool asks = !isDryRun && asksAbout(given, Concern::LikelyMistake);
    const bool allowsWeaker =
        !given.has(failIfWeakerOption) && (given.has(weakenOption) || (asks && isWeaker));
    const bool isRefused = isWeaker && !allowsWeaker;
    if (isDryRun || !isPossible || isRefused) {
        show(session, proposal);
        if (isRefused)
            printLine(given.has(failIfWeakerOption) ? weakeningText(proposal)
                                                    : u"%1 To apply them anyway, pass %2."_s.arg(
                                                          weakeningText(proposal), weakenOption));
        if (!isDryRun && !proposal.steps.empty())
            printLine(u"Nothing was changed."_s);
        return isRefused ? exit_codes::weaker : proposal.exitCode();
    }
    if (isJson)
        showReview(proposal);
    else
        show(session, proposal);
    const bool isTogether = proposal.review.checkedSteps >= proposal.steps.size();
    if (!isTogether)
        printLine(
            u"Warning: The server cannot save this many changes at once. sbctl will apply the "
            u"changes in batches. Requests created in the meantime may get weaker rules, "
            u"and if a batch fails, earlier batches are not rolled back."_s);
    confirm(given, {.question = u"Apply these changes?"_s});
    return carryOut(session, proposal, isTogether, !allowsWeaker);
}

std::vector<Option> planOptions()
{
    return {{fileOption, u"FILE"_s,
             u"YAML or JSON file, or a directory of them; use - for standard input"_s, true},
            {pruneOption, {}, u"Also delete objects that are not in the files"_s},
            {failIfWeakerOption, {}, u"Exit with code 8 if the changes would weaken a rule"_s}};
}

} // namespace

std::vector<Command> configCommands()
{
    std::vector<Option> applyOptions = planOptions();
    applyOptions.push_back(
        {dryRunOption, {}, u"Check and show the changes without applying them"_s});
    applyOptions.push_back({weakenOption, {}, u"Allow weakening rules with --yes or --dry-run"_s});
    applyOptions.push_back({confirmOption, {}, u"Apply the changes without prompting"_s});
    return {
        {.words = {u"export"_s},
         .options =
             {{grantsOption, {}, u"Also export the roles granted to users and groups"_s},
              {storesOption, {}, u"Also export each store's automatic discovery setting"_s},
              {fullUrlsOption,
               {},
               u"Include the secret part of chat and webhook URLs, to copy rules to another server"_s},
              {shortenUrlsOption, {}, u"Hide the secret part of those URLs (default)"_s}},
         .help =
             u"Print the server's configuration in the config file format\n\nChat and webhook URLs are credentials, so only their hosts are shown. Applying the file to the same server leaves those channels unchanged."_s,
         .examples = {u"sbctl export --grants > broker.yaml"_s},
         .run = exportConfig},
        {.words = {u"diff"_s},
         .options = planOptions(),
         .help = u"Check configuration files and show what they would change\n\nThe exit code is 1 "
                 u"if there are changes, and 2 if the files have errors. The effect on secrets is "
                 u"printed to standard error."_s,
         .examples = {u"sbctl diff -f broker.yaml"_s,
                      u"sbctl diff -f configuration/ --fail-if-weaker"_s},
         .run = diff},
        {.words = {u"apply"_s},
         .options = std::move(applyOptions),
         .help =
             u"Apply configuration files to the server\n\nsbctl checks the files, shows the "
             u"changes and asks for confirmation before applying them. The server saves either "
             u"all of the changes or none.\n\nWith --yes or --dry-run, the exit code is 8 if a rule would get weaker or the server can't tell, unless you pass --weaken."_s,
         .examples = {u"sbctl apply -f broker.yaml"_s, u"sbctl apply --yes -f configuration/"_s},
         .run = apply},
    };
}

} // namespace sb::cli
