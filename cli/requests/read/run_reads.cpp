#include "cli/requests/read/run_reads.h"

#include "cli/requests/read/run_variables.h"
#include "cli/requests/submit/folder.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/submit_commands.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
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

    [[nodiscard]] bool hasKeys() const { return !keys.isEmpty() || !pairs.isEmpty(); }
};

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

KeysByVariable variablesAsTyped(const RunSource &source)
{
    return orStop(keysOfVariables(source.keys, source.pairs));
}

/// Names each variable after its key, in upper case.
KeysByVariable variablesInUpperCase(const QStringList &keys, QStringList pairs)
{
    refuseValuesInKeys(keys, {});
    for (const QString &key : keys) {
        const QString name = upperCaseForm(key);
        // Validate the name separately. Names derived from keys must be valid in a shell, but pairs
        // aren't checked for that.
        (void)orStop(keysOfVariables(QStringList{name}, {}));
        pairs.append(u"%1=%2"_s.arg(name, key));
    }
    return orStop(keysOfVariables({}, pairs));
}

ReadGroup readsOfFolder(Session &session, const Invocation &given, const RunSource &source)
{
    const Folder &folder = source.folder.value();
    if (!source.hasKeys() && !given.has(runAll))
        stop(terminalSafe(u"%1 is a folder. Choose its secrets with --key or --env, or use "
                          u"--all."_s.arg(core::quoted(folder.name))));
    QStringList keys;
    QStringList forms;
    ReadGroup group;
    for (const auto &[name, key] :
         variablesInUpperCase(source.hasKeys() ? source.keys : allKeysIn(folder), source.pairs)) {
        // Several variables can share one secret. If we can't list the folder, keys are compared
        // exactly.
        const QString form = folder.isVisible ? upperCaseForm(key) : key;
        if (!forms.contains(form)) {
            keys.append(key);
            forms.append(form);
            group.variables.emplace_back();
        }
        group.variables[static_cast<std::size_t>(forms.indexOf(form))].emplace(
            name, api::valueKey.toString());
    }
    group.targets = targetsIn(session, given, folder, keys);
    return group;
}

ReadGroup readOfSecret(Session &session, const Invocation &given, const RunSource &source)
{
    ReadGroup group{.targets = namedTargets(session, given, QStringList{source.name})};
    const client::RequestDraft &draft = group.targets.front().draft;
    if (source.hasKeys() || !api::factsOf(draft.targetProviderType).impliesValueKey) {
        if (!source.hasKeys() && given.options.value(runSecret).size() > 1)
            stop(u"Each --secret must be followed by --key or --env, unless it's a parameter."_s);
        group.variables.push_back(variablesAsTyped(source));
        return group;
    }
    stopAtInvalidName(session, draft);
    const QString name = upperCaseForm(draft.targetSecretRef.section(u'/', -1));
    (void)orStop(keysOfVariables(QStringList{name}, {}));
    group.variables.push_back({{name, api::valueKey.toString()}});
    return group;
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
        stop(u"--all needs a folder, as in --secret /shop/prod/ --all."_s);
    (void)variablesAsTyped(sources.front());
}

std::vector<ReadGroup> readsOfRun(Session &session, const Invocation &given)
{
    std::vector<RunSource> sources = sourcesOfRun(given);
    if (!given.has(runSecret)) {
        ReadGroup only{.variables = std::vector(1, variablesAsTyped(sources.front()))};
        if (!given.has(runRequest)) {
            only.targets = literalTargets(session, given);
            checkTypedKeys(session, given, only.targets.front(), keysIn(only.variables.front()));
        }
        return std::vector(1, only);
    }
    for (RunSource &source : sources)
        source.folder = findFolder(session, given, source.name);
    if (given.has(runAll) && std::ranges::none_of(sources, [](const RunSource &source) {
            return source.folder && !source.hasKeys();
        }))
        stop(u"--all needs a folder without --key or --env, as in --secret /shop/prod/ --all."_s);
    std::vector<ReadGroup> groups;
    for (const RunSource &source : sources) {
        groups.push_back((source.folder ? readsOfFolder : readOfSecret)(session, given, source));
        checkFitsOneSet(groups.back().targets);
    }
    checkDistinctVariables(groups);
    if (given.has(runTogether)) {
        groups = std::vector(1, combinedReads(groups));
        checkFitsOneSet(groups.front().targets);
    }
    confirmReads(session, given, groups);
    return groups;
}

} // namespace sb::cli
