#include "cli/requests/submit/joint_change.h"

#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

void checkJointOptions(const Invocation &given, const std::vector<Invocation> &perSecret)
{
    for (const QString &option :
         {u"--also"_s, u"--whole-value"_s, askOption, askLinkOption, askNoteOption}) {
        if (given.has(option))
            stop(u"%1 can't be used with %2."_s.arg(option, nextSecretOption));
    }
    // Arguments can appear anywhere, so we couldn't tell which secret they're meant for.
    if (given.positionals.contains(u"key"_s))
        stop(u"With %1, keys can't be passed as arguments. Put %2 KEY after each secret."_s.arg(
            nextSecretOption, keyOption));
    if (!std::ranges::all_of(perSecret, namesKeys))
        stop(u"Each secret must be followed by --key, --value-file, --value-stdin, --env-file, "
             u"--generate or --remove."_s);
}

void stopAtRepeatedSecret(const RequestTargets &targets)
{
    lock::Secrets places;
    for (const RequestTarget &target : targets) {
        const api::Location place = lock::typedLocationOf(target.draft);
        if (std::ranges::contains(places, place))
            stop(terminalSafe(u"%1 was specified twice. Put all its keys after one name."_s.arg(
                core::quoted(target.name))));
        places.push_back(place);
    }
}

/// Returns the set of changes. A check takes it without values.
client::SetDraft jointSetOf(const RequestTargets &targets, const std::vector<PatchValues> &values,
                            bool withValues)
{
    client::SetDraft set = setOf(client::SetType::Patch, targets);
    for (std::size_t at = 0; at < targets.size(); ++at) {
        for (const client::PatchValue &each : values[at].all())
            set.members[at].values.push_back(
                {.keyName = each.keyName,
                 .value = withValues ? each.value.clone() : core::SecretBytes(),
                 .generate = each.generate,
                 .isRemoved = each.isRemoved});
    }
    return set;
}

/// Returns the values that need no prompt, and notes the secret's keys in `target`.
PatchValues valuesOfSecret(Session &session, const Invocation &own, RequestTarget &target)
{
    PatchValues values =
        valuesFrom(withKeyArguments(session, own, target), {target.draft.targetProviderType});
    target.ownKeys = allKeys(values, own);
    target.removesOwnKeys = own.has(removeKeyOption);
    target.importedKeys = importedKeys(values);
    checkKeyCount(own, target.ownKeys);
    checkTypedKeys(session, own, target, target.ownKeys);
    return values;
}

void enterValuesOfSecret(Session &session, const Invocation &own, const RequestTarget &target,
                         PatchValues &values)
{
    const QString &type = target.draft.targetProviderType;
    addEntered(values, own, {type}, {}, terminalSafe(target.name));
    confirmValues(session, own, type, values, [&](const QString &key) {
        return nameOfValue(target, key) == key ? u"%1 in %2"_s.arg(key, target.name) : target.name;
    });
}

} // namespace

std::vector<Invocation> optionsPerSecret(const Invocation &given)
{
    const QStringList ofKeys{keyOption, valueFile,      valueStdin,
                             envFile,   generateOption, removeKeyOption};
    Invocation shared = given;
    for (const QString &option : ofKeys)
        shared.options.remove(option);
    std::vector<Invocation> all(1, shared);
    for (const auto &[option, value] : given.inOrder) {
        if (option == nextSecretOption)
            all.emplace_back(shared).positionals.insert(u"name"_s, value);
        else if (ofKeys.contains(option))
            all.back().options[option].append(value);
    }
    for (Invocation &own : all) {
        if (own.options.value(envFile).size() > 1)
            stop(envFile + u" can only be specified once per secret."_s);
        if (given.has(generateOption) && !own.has(generateOption)) {
            own.options.remove(lengthOption);
            own.options.remove(alphabetOption);
        }
    }
    return all;
}

int changeTogether(Session &session, const Invocation &given,
                   const std::vector<Invocation> &perSecret)
{
    checkJointOptions(given, perSecret);
    QStringList names;
    for (const Invocation &own : perSecret)
        names.append(own.argument(u"name"_s));
    RequestTargets targets = namedTargets(session, given, names);
    stopAtRepeatedSecret(targets);
    checkFitTogether(targets);
    confirmSeveralSets(session, given, targets);
    std::vector<PatchValues> values;
    std::vector<PatchValues> outlines;
    for (std::size_t at = 0; at < targets.size(); ++at) {
        values.push_back(valuesOfSecret(session, perSecret[at], targets[at]));
        outlines.push_back(values.back().outline(targets[at].ownKeys));
    }
    // Check before prompting, so that the user doesn't type values in vain.
    previewChanges(session, targets, deadlineForKeys(session, given, api::RequestType::Patch),
                   [&] { return jointSetOf(targets, outlines, false); });
    for (std::size_t at = 0; at < targets.size(); ++at)
        targets[at].typed = prepareForValues(session, RequestTargets(1, targets[at]), outlines[at]);
    std::vector<client::PatchValue> entered;
    std::vector<std::size_t> owners;
    confirmTargets(session, given, targets, api::RequestType::Patch, {}, [&] {
        for (std::size_t at = 0; at < targets.size(); ++at) {
            enterValuesOfSecret(session, perSecret[at], targets[at], values[at]);
            for (const client::PatchValue &each : values[at].all()) {
                entered.push_back({.keyName = each.keyName, .value = each.value.clone()});
                owners.push_back(at);
            }
        }
    });
    return submitChangesTogether(session, given, targets, [&] {
        keepValuesOutOfReason(session, given, targets, entered, owners);
        return jointSetOf(targets, values, true);
    });
}

} // namespace sb::cli
