#include "cli/requests/submit/typed_keys.h"

#include "cli/core/near_secrets.h"
#include "cli/requests/submit/folder.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns whether the caller may not list the secret, in which case the preview is empty.
bool hidesKeys(const api::RequestPreview &preview)
{
    return preview.secretName.isEmpty() && preview.secretKeys.isEmpty();
}

QString missingSecretText(Session &session, const RequestTarget &target)
{
    const QString name = core::quoted(target.name);
    const QString folder = intendedFolder(session, target);
    if (const QString &path = target.draft.targetSecretRef;
        path.startsWith(u'/') && folder.endsWith(path))
        return u"%1 is a folder, and this command only takes a single secret. Use the secret's "
               u"full name."_s.arg(core::quoted(folder));
    const QString others = folder.isEmpty()
                               ? nearSecretsText(session, target.name)
                               : u" Did you mean the folder %1?"_s.arg(core::quoted(folder));
    return u"No agent has reported the secret %1."_s.arg(name) +
           (others.isEmpty() ? u" If it is new, specify its keys with --key KEY."_s : others);
}

/// Explains folders if `word` looks like the full name of a neighboring parameter.
void suggestFolderForm(const RequestTarget &target, const QString &word)
{
    const QString folder = target.draft.targetSecretRef.section(u'/', 0, -2);
    if (api::factsOf(target.draft.targetProviderType).impliesValueKey && !folder.isEmpty() &&
        word.contains(QString(folder + u'/')))
        printError(terminalSafe(
            u"To change several secrets together, name their folder first: sbctl change %1/ %2 …"_s
                .arg(target.name.section(u'/', 0, -2), target.name.section(u'/', -1))));
}

/// Ends the command unless each word is a known key of the secret.
void checkKeyArguments(Session &session, const RequestTarget &target, const QStringList &words)
{
    const api::RequestPreview preview = previewWithKeys(session, target, words);
    const QStringList &known = preview.secretKeys;
    const auto unknown =
        std::ranges::find_if(words, [&](const QString &word) { return !known.contains(word); });
    if (unknown == words.end())
        return;
    suggestFolderForm(target, *unknown);
    const QString name = core::quoted(target.name);
    QString cause;
    if (preview.warnings.contains("deleted_secret"_L1) &&
        target.state == api::SecretState::Missing) {
        cause = goneSecretText(session, target, preview);
    } else if (target.state == api::SecretState::Missing) {
        cause = missingSecretText(session, target);
    } else if (const auto malformed = api::findWarning(preview, u"malformed_json")) {
        cause = *malformed;
    } else if (hidesKeys(preview)) {
        cause = u"sbctl cannot see the keys in %1. Specify them with --key KEY."_s.arg(name);
    } else if (known.isEmpty() && !preview.keyChanges.knownAt) {
        cause = u"No agent has responded, so the keys in %1 are unknown. Try again later, or "
                u"specify them with --key KEY."_s.arg(name) +
                (preview.secretId ? QString() : nearSecretsText(session, target.name));
    } else {
        stop(terminalSafe(
            u"Argument %1 after the secret name is not a known key in %2. %3 %4 To add a new key, "
            u"use --key KEY."_s.arg(QString::number(unknown - words.begin() + 1), name,
                                    known.isEmpty() ? u"The secret has no keys."_s
                                    : known.size() == 1
                                        ? u"Its only key is %1."_s.arg(known.first())
                                        : u"Its keys are %1."_s.arg(core::enumeration(known)),
                                    typedValueAdvice)));
    }
    printError(terminalSafe(cause));
    refuseValuesInKeys(words, known);
    stop(u"Nothing was requested."_s);
}

} // namespace

api::RequestPreview previewWithKeys(Session &session, const RequestTarget &target,
                                    const QStringList &wanted)
{
    // Wait longer if specific keys are wanted. If they aren't found, the command fails, which is
    // worse than missing a warning.
    KeyPauses pauses{QDeadlineTimer(wanted.isEmpty() ? maxWaitForKeys : maxWaitForKeys * 3)};
    const auto draft = previewDraftOf(target.draft, api::RequestType::Read, {});
    for (;;) {
        api::RequestPreview preview = fetchPreview(session, draft, QDeadlineTimer());
        const QStringList &known = preview.secretKeys;
        const bool hasAll =
            !known.isEmpty() &&
            std::ranges::all_of(wanted, [&](const QString &key) { return known.contains(key); });
        if (hasAll || !preview.keyChanges.isRefreshing || !pauses.pause())
            return preview;
    }
}

void refuseValuesInKeys(const QStringList &keys, const QStringList &known)
{
    for (const QString &key : keys) {
        if (const QString fault = api::validateTypedKey(key, known); !fault.isEmpty())
            stop(fault + u' ' + typedValueAdvice);
    }
}

void checkTypedKeys(Session &session, const Invocation &given, const RequestTarget &target,
                    QStringList keys)
{
    // Exempt keys from --value-file, since their value is in the file. This is how to create a key
    // that contains `=`.
    const QStringList withFiles = given.options.value(u"--value-file"_s);
    keys.removeIf([&](const QString &key) {
        return api::validateTypedKey(key, {}).isEmpty() ||
               std::ranges::any_of(
                   withFiles, [&](const QString &pair) { return pair.startsWith(key + u'='); });
    });
    if (keys.isEmpty())
        return;
    const api::RequestPreview preview = previewWithKeys(session, target, keys);
    if (!hidesKeys(preview))
        return refuseValuesInKeys(keys, preview.secretKeys);
    // We can't see the keys, so the secret may really have this one.
    confirm(given, {.lines = {u"Warning: "_s + api::validateTypedKey(keys.first(), {})},
                    .question = u"Use it as a key name?"_s,
                    .outcome = typedValueAdvice});
}

Invocation withKeyArguments(Session &session, Invocation given, const RequestTarget &target)
{
    QStringList keys = given.options.value(u"--key"_s);
    // Refuse an unknown key that contains `=`, even if the caller can't see the secret's keys.
    // checkTypedKeys() would accept it with --yes.
    if (const QStringList pairs = keys.filter(u"="_s); !pairs.isEmpty())
        refuseValuesInKeys(pairs, previewWithKeys(session, target, pairs).secretKeys);
    if (given.positionals.contains(u"key"_s)) {
        const QStringList words = QStringList{given.argument(u"key"_s)} + given.further;
        checkKeyArguments(session, target, words);
        keys = words + keys;
        keys.removeDuplicates();
        given.options.insert(u"--key"_s, keys);
    }
    return given;
}

} // namespace sb::cli
