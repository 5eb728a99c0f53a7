#include "cli/requests/read/run_reads.h"

#include "cli/requests/read/run_variables.h"
#include "cli/requests/submit/folder.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/submit_commands.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/value_lines.h"
#include "shared/api/key_forms.h"
#include "shared/api/provider_types.h"
#include "shared/contract/limits.h"
#include "shared/core/system.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <ranges>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// One `--secret`, with the `--key` and `--env` options that belong to it.
struct RunSource
{
    QString name = {};
    QStringList keys = {};
    QStringList pairs = {};
    std::optional<Folder> folder = {};
    /// Set unless the source is a folder.
    std::optional<RequestTarget> secret = {};
    /// Set if `--all` takes every key of `secret`.
    std::optional<QStringList> currentKeys = {};

    [[nodiscard]] bool hasKeys() const { return !keys.isEmpty() || !pairs.isEmpty(); }

    /// --key narrows a source down, whereas --env only renames.
    [[nodiscard]] bool wantsAll(const Invocation &given) const
    {
        return given.has(runAll) && keys.isEmpty();
    }
};

/// Other spellings of each upper-case variable, which get the same value.
using Spellings = std::map<QString, QStringList>;

std::vector<RunSource> sourcesOfRun(const Invocation &given)
{
    if (given.options.value(runSecret).size() < 2)
        return {{given.value(runSecret), given.options.value(runKey), given.options.value(runEnv)}};
    std::vector<RunSource> sources;
    for (const auto &[option, value] : given.inOrder) {
        if (option == runSecret)
            sources.push_back({.name = value});
        if (option != runKey && option != runEnv)
            continue;
        if (sources.empty())
            stop(u"With multiple secrets, put each %1 after its %2."_s.arg(option, runSecret));
        (option == runKey ? sources.back().keys : sources.back().pairs).append(value);
    }
    return sources;
}

/// Finds out what each source refers to. All secrets share their calls.
void lookUpSources(Session &session, const Invocation &given, std::vector<RunSource> &sources)
{
    std::vector<RunSource *> named;
    QStringList names;
    for (RunSource &source : sources) {
        source.folder = findFolder(session, given, source.name);
        if (source.folder) {
            // Otherwise, --env couldn't give different names to two secrets that match each other.
            source.folder->prefersExactNames = true;
        } else {
            named.push_back(&source);
            names.append(source.name);
        }
    }
    const RequestTargets targets = namedTargets(session, given, names);
    std::vector<RunSource *> whole;
    RequestTargets wholeTargets;
    for (std::size_t at = 0; at < named.size(); ++at) {
        const RequestTarget &target = named[at]->secret.emplace(targets[at]);
        const api::ProviderType &type = api::factsOf(target.draft.targetProviderType);
        if (named[at]->wantsAll(given) && !type.impliesValueKey && !type.createsDatabaseUsers) {
            stopAtInvalidName(session, target.draft);
            whole.push_back(named[at]);
            wholeTargets.push_back(target);
        }
    }
    const std::vector<QStringList> keys = currentKeysOf(session, wholeTargets);
    for (std::size_t at = 0; at < whole.size(); ++at)
        whole[at]->currentKeys = keys[at];
}

KeysByVariable variablesAsTyped(const RunSource &source)
{
    return orStop(keysOfVariables(source.keys, source.pairs));
}

/// Returns the upper-case variable for a key that the user typed.
QString variableOfTypedKey(const QString &key)
{
    const QString name = api::upperCaseForm(key);
    // Validate the name separately. Names derived from keys must be valid in a shell, but pairs
    // aren't checked for that.
    (void)orStop(keysOfVariables(QStringList{name}, {}));
    return name;
}

/// Adds the keys that --all found to `variables`. Ends the command if any of them needs another
/// name, and lists them all.
void addUnnamedKeys(KeysByVariable &variables, const RunSource &source, const QStringList &keys)
{
    QStringList problems;
    for (const QString &key : keys) {
        const QString name = source.folder ? api::upperCaseForm(key) : key;
        QString fault = validateUnnamedVariable(name);
        if (const auto [other, isNew] = variables.emplace(name, key); !isNew && fault.isEmpty())
            fault = u"%1 also sets the variable %2"_s.arg(core::quoted(other->second), name);
        if (!fault.isEmpty())
            problems.append(
                terminalSafe(u"Can't pass %1, because %2. Choose a name with --env NAME=%3."_s.arg(
                    core::quoted(key), fault, key)));
    }
    if (!problems.isEmpty())
        stop(problems.join(u'\n'));
}

KeysByVariable variablesOfFolder(Session &session, const Invocation &given, const RunSource &source,
                                 Spellings &spellings)
{
    const Folder &folder = source.folder.value();
    QStringList pairs = source.pairs;
    for (const QString &key : source.keys) {
        const QString name = variableOfTypedKey(key);
        pairs.append(u"%1=%2"_s.arg(name, key));
        spellings[name] = {key, storedKeyOf(folder, key)};
    }
    KeysByVariable variables;
    if (!pairs.isEmpty())
        variables = orStop(keysOfVariables({}, pairs));
    if (!source.wantsAll(given))
        return variables;
    QStringList renamed;
    for (const QString &key : keysIn(variables))
        renamed.append(storedKeyOf(folder, key));
    QStringList others = allKeysIn(session, folder, renamed);
    others.removeIf([&](const QString &key) { return renamed.contains(key); });
    addUnnamedKeys(variables, source, others);
    for (const QString &key : std::as_const(others))
        spellings[api::upperCaseForm(key)] = {key};
    return variables;
}

ReadGroup readsOfFolder(Session &session, const Invocation &given, const RunSource &source,
                        Spellings &spellings)
{
    const Folder &folder = source.folder.value();
    if (!source.hasKeys() && !given.has(runAll))
        stop(terminalSafe(u"%1 is a folder. Choose its secrets with --key or --env, or use "
                          u"--all."_s.arg(core::quoted(folder.name))));
    QStringList keys;
    QStringList secrets;
    ReadGroup group;
    for (const auto &[name, key] : variablesOfFolder(session, given, source, spellings)) {
        // Several variables can share one secret.
        const QString secret = storedKeyOf(folder, key);
        if (!secrets.contains(secret)) {
            keys.append(key);
            secrets.append(secret);
            group.variables.emplace_back();
        }
        group.variables[static_cast<std::size_t>(secrets.indexOf(secret))].emplace(
            name, api::valueKey.toString());
    }
    group.targets = targetsIn(session, given, folder, keys);
    return group;
}

KeysByVariable variablesOfAllKeys(const RunSource &source)
{
    const RequestTarget &target = source.secret.value();
    KeysByVariable variables = source.hasKeys() ? variablesAsTyped(source) : KeysByVariable();
    QStringList others = source.currentKeys.value();
    printError(terminalSafe(u"Keys in %1: %2."_s.arg(target.name, others.join(u", "_s))));
    for (const QString &key : keysIn(variables))
        others.removeAll(key);
    if (others.size() == 1 && api::isValueKey(target.draft.targetProviderType, others.first()))
        stop(terminalSafe(u"In %1, the key “value” represents the whole secret. Choose a variable "
                          u"for it with --env NAME=value."_s.arg(core::quoted(target.name))));
    addUnnamedKeys(variables, source, others);
    return variables;
}

ReadGroup readOfSecret(Session &session, const Invocation &given, const RunSource &source,
                       Spellings &spellings)
{
    const RequestTarget &target = source.secret.value();
    ReadGroup group{.targets = RequestTargets(1, target)};
    const api::ProviderType &type = api::factsOf(target.draft.targetProviderType);
    if (source.currentKeys) {
        group.variables.push_back(variablesOfAllKeys(source));
        return group;
    }
    if (source.hasKeys() || !type.impliesValueKey) {
        if (!source.hasKeys() && given.options.value(runSecret).size() > 1)
            stop(u"Each --secret must be followed by --key or --env, unless it's a parameter."_s);
        group.variables.push_back(variablesAsTyped(source));
        return group;
    }
    stopAtInvalidName(session, target.draft);
    const QString key = target.draft.targetSecretRef.section(u'/', -1);
    const QString name = variableOfTypedKey(key);
    spellings[name] = {key};
    group.variables.push_back({{name, api::valueKey.toString()}});
    return group;
}

/// Also sets each upper-case variable as its key is spelled, unless another key has that variable.
void addSpellings(std::vector<ReadGroup> &groups, const Spellings &spellings)
{
    // Windows ignores case, so the other spellings are the same variable.
    if (core::isWindows)
        return;
    std::map<QString, KeysByVariable *> owners;
    for (ReadGroup &group : groups) {
        for (KeysByVariable &variables : group.variables) {
            for (const QString &name : variables | std::views::keys)
                owners.emplace(name, &variables);
        }
    }
    for (const auto &[name, others] : spellings) {
        for (const QString &other : others) {
            if (isVariableName(other) && !owners.contains(other))
                owners.at(name)->emplace(other, api::valueKey.toString());
        }
    }
}

/// Ends the command if two secrets would set the same variable.
void checkDistinctVariables(const std::vector<ReadGroup> &groups)
{
    QStringList pairs;
    for (const ReadGroup &group : groups) {
        for (const KeysByVariable &variables : group.variables) {
            for (const auto &[name, key] : variables)
                pairs.append(u"%1=%2"_s.arg(name, key));
        }
    }
    (void)orStop(keysOfVariables({}, pairs));
}

/// Merges the groups into one. A set can contain each secret only once, so a repeated secret's
/// variables are combined.
ReadGroup combinedReads(const std::vector<ReadGroup> &groups)
{
    ReadGroup all;
    lock::Secrets places;
    for (const ReadGroup &group : groups) {
        for (std::size_t at = 0; at < group.targets.size(); ++at) {
            const api::Location place = lock::typedLocationOf(group.targets[at].draft);
            const auto position =
                static_cast<std::size_t>(std::ranges::find(places, place) - places.begin());
            if (position == places.size()) {
                places.push_back(place);
                all.targets.push_back(group.targets[at]);
                all.variables.emplace_back();
            }
            all.variables[position].insert(group.variables[at].begin(), group.variables[at].end());
        }
    }
    return all;
}

/// Moves the keys that don't fit in one request to additional groups, because a set can only have
/// one request per secret.
std::vector<ReadGroup> withinKeyLimit(const std::vector<ReadGroup> &groups)
{
    std::vector<ReadGroup> all;
    for (const ReadGroup &group : groups) {
        std::map<qsizetype, ReadGroup> parts;
        for (std::size_t at = 0; at < group.targets.size(); ++at) {
            const QStringList keys = keysIn(group.variables[at]);
            std::map<qsizetype, KeysByVariable> byPart;
            for (const auto &[name, key] : group.variables[at])
                byPart[keys.indexOf(key) / contract::maxKeysOfRequest].emplace(name, key);
            for (const auto &[part, variables] : byPart) {
                parts[part].targets.push_back(group.targets[at]);
                parts[part].variables.push_back(variables);
            }
        }
        all.append_range(parts | std::views::values);
    }
    return all;
}

/// Shows the warnings about each group, and prompts once for a reason that applies to all of
/// them.
void confirmReads(Session &session, Invocation given, std::vector<ReadGroup> &groups)
{
    for (ReadGroup &group : groups) {
        const auto keys =
            group.variables | std::views::transform(keysIn) | std::ranges::to<std::vector>();
        const bool isSet = keys.size() > 1;
        for (std::size_t at = 0; isSet && at < keys.size(); ++at)
            checkTypedKeys(session, given, group.targets[at], keys[at]);
        if (isSet && needsReadPreview(given, group.targets.front()))
            previewReads(session, group.targets, keys,
                         deadlineForKeys(session, given, api::RequestType::Read));
        confirmTargets(session, given, group.targets, api::RequestType::Read,
                       isSet ? QStringList() : keys.front());
        if (!given.has(u"--reason"_s))
            given.options.insert(u"--reason"_s,
                                 QStringList{group.targets.front().draft.justification});
        for (RequestTarget &target : group.targets)
            target.draft.justification = given.value(u"--reason"_s);
    }
}

} // namespace

QStringList keysIn(const KeysByVariable &variables)
{
    QStringList keys;
    for (const auto &[name, key] : variables)
        keys.append(key);
    keys.removeDuplicates();
    return keys;
}

void checkRunOptions(const Invocation &given)
{
    const std::vector<RunSource> sources = sourcesOfRun(given);
    refuseValuesInKeys(given.options.value(runKey), {});
    if (given.has(runSecret))
        return;
    if (given.has(runAll))
        stop(u"--all needs --secret, as in --secret shop/dev/app --all."_s);
    (void)variablesAsTyped(sources.front());
}

RunReads readsOfRun(Session &session, const Invocation &given)
{
    std::vector<RunSource> sources = sourcesOfRun(given);
    if (!given.has(runSecret)) {
        ReadGroup only{.variables = std::vector(1, variablesAsTyped(sources.front()))};
        if (!given.has(runRequest)) {
            only.targets = literalTargets(session, given);
            checkTypedKeys(session, given, only.targets.front(), keysIn(only.variables.front()));
        }
        return {.groups = std::vector(1, only)};
    }
    lookUpSources(session, given, sources);
    std::vector<ReadGroup> groups;
    WholeSecrets wholeSecrets;
    Spellings spellings;
    bool usesAll = false;
    for (const RunSource &source : sources) {
        groups.push_back(
            (source.folder ? readsOfFolder : readOfSecret)(session, given, source, spellings));
        checkFitTogether(groups.back().targets);
        if (source.currentKeys)
            wholeSecrets.emplace_back(source.secret.value(),
                                      keysIn(groups.back().variables.front()));
        usesAll |= source.folder ? source.wantsAll(given) : source.currentKeys.has_value();
    }
    if (given.has(runAll) && !usesAll)
        stop(u"--all needs a folder or a secret with keys, and no --key after it, as in --secret "
             u"/shop/prod/ --all."_s);
    checkDistinctVariables(groups);
    addSpellings(groups, spellings);
    if (given.has(runTogether)) {
        groups = std::vector(1, combinedReads(groups));
        checkFitTogether(groups.front().targets);
    }
    groups = withinKeyLimit(groups);
    confirmReads(session, given, groups);
    return {.groups = groups, .wholeSecrets = wholeSecrets};
}

} // namespace sb::cli
