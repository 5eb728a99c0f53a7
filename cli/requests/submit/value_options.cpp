#include "cli/requests/submit/value_options.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/client/env_text.h"
#include "shared/contract/limits.h"

#include <algorithm>

#include <QFileInfo>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Splits `KEY=PATH`. Both parts may contain `=`, so this splits at the first `=` that is followed
/// by an existing file's path.
std::pair<QString, QString> keyAndPath(const QString &pair)
{
    const qsizetype first = pair.indexOf(u'=');
    if (first <= 0)
        stop(valueFile + u" needs KEY=PATH."_s);
    for (qsizetype at = first; at > 0; at = pair.indexOf(u'=', at + 1)) {
        if (QFileInfo::exists(pair.sliced(at + 1)))
            return std::pair(pair.first(at), pair.sliced(at + 1));
    }
    return std::pair(pair.first(first), pair.sliced(first + 1));
}

/// Empty values require --allow-empty, because they usually come from a program that failed.
void stopAtEmptyValues(const Invocation &given, const ValueDestination &destination,
                       const QStringList &emptyKeys)
{
    if (emptyKeys.isEmpty() || given.has(allowEmpty))
        return;
    const api::ProviderType &type = api::factsOf(destination.providerType);
    const bool isRejected = type.rejectsEmptyAndTemplates &&
                            (destination.isFolder || emptyKeys.contains(api::valueKey));
    stop(terminalSafe((emptyKeys.size() == 1 ? u"The value of %1 is empty. %2"_s
                                             : u"The values of %1 are empty. %2"_s)
                          .arg(emptyKeys.join(u", "_s),
                               isRejected ? u"%1 doesn't accept empty values."_s.arg(type.label)
                                          : u"If this is intended, add %1."_s.arg(allowEmpty))));
}

/// Adds the keys from a .env file. Other options take precedence for the same key, so that users
/// can type a value that the file can't express.
void addEnvFile(PatchValues &values, const Invocation &given, const ValueDestination &destination)
{
    const QStringList named = allKeys(values, given);
    const QString path = given.value(envFile);
    client::EnvText read = client::envTextFrom(orStop(readSecretFromFile(path)).view());
    for (const client::RefusedKey &each : read.refused) {
        if (named.contains(each.key))
            read.problems.removeOne(each.problem);
    }
    for (const QString &problem : read.problems)
        printError(terminalSafe(u"%1: %2"_s.arg(path, problem)));
    if (!read.problems.isEmpty())
        stop(u"Nothing was requested. Fix the file, or add %1 KEY to enter a value manually."_s.arg(
            keyOption));
    if (read.values.empty() && read.refused.empty())
        stop(terminalSafe(u"%1 has no KEY=value lines."_s.arg(path)));
    QStringList emptyKeys;
    for (client::PatchValue &each : read.values) {
        if (named.contains(each.keyName))
            continue;
        if (each.value.isEmpty())
            emptyKeys.append(each.keyName);
        orStop(values.add(each.keyName, std::move(each.value)));
    }
    stopAtEmptyValues(given, destination, emptyKeys);
}

/// Adds the keys whose values the agent generates.
void addGenerated(PatchValues &values, const Invocation &given)
{
    const QStringList keys = given.options.value(generateOption);
    api::GeneratedValue wanted{.alphabet = given.value(alphabetOption)};
    if (keys.isEmpty() && (given.has(lengthOption) || given.has(alphabetOption)))
        stop(u"%1 and %2 require %3 KEY."_s.arg(lengthOption, alphabetOption, generateOption));
    if (given.has(lengthOption)) {
        bool isNumber = false;
        wanted.length = given.value(lengthOption).toInt(&isNumber);
        if (!isNumber)
            stop(lengthOption + u" must be a number."_s);
    }
    for (const QString &key : keys)
        orStop(values.add(key, wanted));
}

/// Adds the keys whose values others enter.
void addAsked(PatchValues &values, const Invocation &given)
{
    const QString note = given.value(askNoteOption);
    if (given.has(askNoteOption) && !given.has(askOption) && !given.has(askLinkOption))
        stop(u"%1 requires %2 or %3."_s.arg(askNoteOption, askOption, askLinkOption));
    for (const QString &pair : given.options.value(askOption)) {
        const qsizetype at = pair.lastIndexOf(u'=');
        if (at <= 0 || !pair.sliced(at).contains(u'@'))
            stop(askOption + u" must be in KEY=EMAIL format, such as API_KEY=ana@example.org."_s);
        orStop(values.ask(pair.first(at), {.email = pair.sliced(at + 1), .note = note}));
    }
    for (const QString &key : given.options.value(askLinkOption))
        orStop(values.ask(key, {.note = note}));
}

} // namespace

QStringList allKeys(const PatchValues &values, const Invocation &given)
{
    QStringList keys =
        values.keys() + given.options.value(keyOption) + given.options.value(valueStdin);
    for (const QString &pair : given.options.value(valueFile))
        keys.append(keyAndPath(pair).first);
    return keys;
}

void checkKeyCount(const Invocation &given, const QStringList &keys)
{
    if (keys.size() > contract::maxKeysOfRequest)
        stop(u"A change can have up to %1 keys, and this one has %2. Split %3 into several "
             u"changes."_s.arg(QString::number(contract::maxKeysOfRequest),
                               QString::number(keys.size()),
                               given.has(envFile) ? u"the file"_s : u"it"_s),
             exit_codes::refused);
}

bool namesKeys(const Invocation &given)
{
    return std::ranges::any_of(QStringList{keyOption, valueFile, valueStdin, envFile,
                                           generateOption, askOption, askLinkOption,
                                           removeKeyOption},
                               [&](const QString &option) { return given.has(option); });
}

PatchValues valuesFrom(const Invocation &given, const ValueDestination &destination)
{
    PatchValues values;
    addGenerated(values, given);
    for (const QString &key : given.options.value(removeKeyOption))
        orStop(values.remove(key));
    addAsked(values, given);
    if (given.has(envFile))
        addEnvFile(values, given, destination);
    return values;
}

QStringList importedKeys(const PatchValues &values)
{
    QStringList keys;
    for (const client::PatchValue &each : values.all()) {
        if (!each.generate && !each.isRemoved && !each.ask)
            keys.append(each.keyName);
    }
    return keys;
}

void addEntered(PatchValues &values, const Invocation &given, const ValueDestination &destination,
                const QString &plainPrompt, const QString &secretName)
{
    const auto add = [&](const QString &key, core::Result<core::SecretBytes> value) {
        if (value && value->isEmpty())
            stopAtEmptyValues(given, destination, QStringList{key});
        orStop(values.add(key, std::move(value)));
    };
    const QString place = secretName.isEmpty() ? QString() : QString(u" in "_s + secretName);
    for (const QString &key : given.options.value(keyOption)) {
        const QString prompt = !plainPrompt.isEmpty() && key == api::valueKey
                                   ? plainPrompt
                                   : QString(u"Value for "_s + key + place);
        add(key, promptTwice(prompt, valueFile));
    }
    for (const QString &pair : given.options.value(valueFile)) {
        const auto [key, path] = keyAndPath(pair);
        // Keep the path out of error messages, because people sometimes type the value itself
        // there.
        add(key, readSecretFromFile(path, u"the %1 file for “%2”"_s.arg(valueFile, key)));
    }
    if (given.has(valueStdin))
        add(given.value(valueStdin), readValueFromStdin());
}

lock::Secrets prepareForValues(Session &session, const RequestTargets &targets,
                               const PatchValues &outline)
{
    lock::Secrets typed;
    for (const RequestTarget &target : targets) {
        announceLocks(target.draft, {target.draft.targetSecretRef}, outline.all());
        typed.append_range(target.typed);
    }
    if (!lock::carriesValue(outline.all()))
        return typed;
    lock::Secrets secrets;
    for (const RequestTarget &target : targets) {
        secrets.push_back(lock::typedLocationOf(target.draft));
        if (!lockOf(target.draft))
            checkHasLock(target.preview ? *target.preview
                                        : fetchPreview(session,
                                                       previewDraftOf(target.draft,
                                                                      api::RequestType::Patch, {}),
                                                       QDeadlineTimer()),
                         target.draft);
    }
    return confirmPlain(secrets, typed);
}

} // namespace sb::cli
