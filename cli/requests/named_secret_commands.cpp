#include "cli/requests/named_secret_commands.h"

#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/requests/awaited_read.h"
#include "cli/requests/decide_several.h"
#include "cli/requests/key_view.h"
#include "cli/requests/named_targets.h"
#include "cli/requests/reveal_command.h"
#include "cli/requests/submit/folder_change.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/submit_commands.h"
#include "cli/requests/typed_keys.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/core/private_file.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <set>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString namedKeyOption = u"--key"_s;

QStringList askedKeys(Session &session, const RequestTarget &target)
{
    const QStringList known = previewWithKeys(session, target, {}).secretKeys;
    if (!known.isEmpty())
        print(terminalSafe(u"Keys in this secret: "_s + known.join(u", "_s)));
    QStringList keys;
    for (;;) {
        const auto key = askLine(keys.isEmpty() ? u"Key to change:"_s
                                                : u"Another key (or press Enter to continue):"_s);
        if (!key || (key->isEmpty() && keys.isEmpty()))
            stop(u"Nothing was requested."_s, exit_codes::refused);
        if (key->isEmpty())
            return keys;
        // Confirm unknown keys, because people tend to type the value after its key, and the server
        // would store it as a key name.
        const QString question = u"This is not a known key. Key names are not kept secret. Use it "
                                 u"as a key name anyway?"_s;
        if (!keys.contains(*key) && (known.contains(*key) || askYesNo(question, Usual::No)))
            keys.append(*key);
    }
}

/// Returns whether the secret is known to hold a single value, in a store where such a value can be
/// addressed without a key.
bool needsNoKey(Session &session, const RequestTarget &target)
{
    if (!api::factsOf(target.draft.targetProviderType).impliesValueKey)
        return false;
    const api::RequestPreview preview = previewWithKeys(session, target, {});
    // Malformed JSON also counts as text, but replacing it entirely would drop its other keys.
    return preview.secretForm == "text"_L1 && !api::findWarning(preview, u"malformed_json");
}

/// Returns a request for the named secret, and one for each `--also`.
RequestTargets distinctTargets(Session &session, const Invocation &typed)
{
    RequestTargets targets =
        namedTargets(session, typed, withFurtherSecrets(typed, typed.argument(u"name"_s)));
    // Different spellings of the same secret share one request.
    std::set<QString> seen;
    std::erase_if(targets, [&](const RequestTarget &one) { return !seen.insert(one.name).second; });
    return targets;
}

/// Returns whether a read of all keys returned a single value, in a store where such a value can be
/// addressed without a key.
bool returnedSingleValue(Session &session, const RequestTarget &target, const AwaitedRead &read)
{
    if (!api::factsOf(target.draft.targetProviderType).impliesValueKey ||
        read.wraps().size() != 1 || read.wraps().front().keyName != api::valueKey)
        return false;
    // A JSON object whose only member is `value` gives the same result. We can only distinguish the
    // two by the keys that the agent reported for this read, if any.
    const api::RequestPreview preview = fetchPreview(
        session, previewDraftOf(target.draft, api::RequestType::Read, {}), QDeadlineTimer());
    return preview.secretForm != "keys"_L1 || !preview.secretKeys.contains(api::valueKey);
}

int readByName(Session &session, const Invocation &typed)
{
    const auto timeout = timeoutOf(typed);
    const bool isToFile = typed.has(u"--out"_s);
    // Check the output file first, so that a misspelled folder doesn't waste an approval.
    if (isToFile)
        orStop(core::probePrivateFile(typed.value(u"--out"_s)), exit_codes::refused);
    RequestTargets targets = namedTargets(session, typed, QStringList{typed.argument(u"name"_s)});
    Invocation given = withKeyArguments(session, typed, targets.front());
    QStringList keys = given.options.take(namedKeyOption);
    keys.removeDuplicates();
    // For a single-value secret, request the key `value` explicitly. Otherwise approvers would be
    // warned that the request reads all keys.
    if (keys.isEmpty() && needsNoKey(session, targets.front()))
        keys.append(api::valueKey.toString());
    confirmTargets(session, given, targets, api::RequestType::Read, keys);
    AwaitedReads reads;
    awaitReads(reads, timeout, u"Nothing was revealed."_s,
               [&] { reads.emplace_back(session, keys).request(targets.front().draft); });
    given.positionals.insert(u"request"_s, core::toText(reads.front().requestId()));
    // If only one key is read into a file or pipe, write just its exact value.
    if (session.form() == OutputForm::Table && (isToFile || !terminalWidth())) {
        if (keys.isEmpty() && returnedSingleValue(session, targets.front(), reads.front()))
            keys.append(api::valueKey.toString());
        if (keys.size() == 1)
            given.options.insert(namedKeyOption, keys);
    }
    return revealValues(session, given, reads.front().current());
}

/// Ends the command if the name is a folder in a store whose secrets have keys of their own.
void stopAtUnsupportedFolder(const Invocation &typed, const RequestTarget &target)
{
    const api::ProviderType &type = api::factsOf(target.draft.targetProviderType);
    if (!type.hasFolders || type.hasValueKey || !target.draft.targetSecretRef.endsWith(u'/'))
        return;
    // With key options only, use the exit code that the server's refusal of the name would cause.
    const bool isRefusal = namesKeys(typed) && !typed.positionals.contains(u"key"_s);
    stop(
        terminalSafe(
            u"%1 is a folder. Name a secret in it. sbctl can only change a folder in stores with one value per secret. To change several secrets in this store as a set, use “Decide together” in the browser or console."_s
                .arg(core::quoted(target.name))),
        isRefusal ? exit_codes::refused : exit_codes::usage);
}

Command changeCommand()
{
    std::vector<Option> options = submitCommands().front().options;
    for (Option &option : options) {
        if (option.name == "--also"_L1)
            option.valueName = u"NAME"_s;
    }
    return {.words = {u"change"_s},
            .positionals = {u"name"_s},
            .optionalPositionals = {u"key"_s},
            .repeatsLast = true,
            .options = std::move(options),
            .help = u"Request new values for a secret by name\n\nsbctl prompts for the values and "
                    u"a reason. Once the request is approved, an agent writes the values. Keys "
                    u"passed as arguments must be known keys in the secret. Use --key for any "
                    u"others. You can omit the key for a parameter, unless it holds JSON. Values "
                    u"cannot be passed as arguments.\n\nThe name can also be a folder: "
                    u"/shop/prod/ in Parameter Store, or 'prod-*' in Azure and Google. Each key "
                    u"then means one secret in that folder, and nothing is written until all of "
                    u"them are approved."_s,
            .examples = {u"sbctl change shop/db PASSWORD"_s,
                         u"sbctl change eu:shop/db --generate PASSWORD --reason \"rotation\""_s,
                         u"sbctl change /shop/prod/ DB_USER DB_PASSWORD --reason OPS-1"_s,
                         u"sbctl change /shop/prod/ --env-file release.env --wait"_s},
            .run = changeByName};
}

Command readCommand()
{
    const Command revealing = revealCommands().front();
    std::vector<Option> options = optionsOfAwaitedRead();
    options.push_back({namedKeyOption, u"KEY"_s, u"Key to read (default: all)"_s, true});
    for (const Option &option : revealing.options) {
        if (option.name != namedKeyOption && option.name != confirmOption)
            options.push_back(option);
    }
    options.push_back(readTimeoutOption());
    options.push_back(withoutQuestionOption());
    return {.words = {u"read"_s},
            .positionals = {u"name"_s},
            .optionalPositionals = {u"key"_s},
            .repeatsLast = true,
            .options = std::move(options),
            .help = u"Request values, wait for approval, and reveal them\n\nKeys passed as "
                    u"arguments must be known keys in the secret. Use --key for any others. If you "
                    u"send a single key to a file or pipe, sbctl writes its exact value. Pressing "
                    u"Ctrl+C or reaching --timeout withdraws the request. To submit a request "
                    u"without waiting, use “sbctl request read”."_s,
            .examples = {u"sbctl read shop/db PASSWORD"_s,
                         u"sbctl read shop/db --reason \"incident 4711\" -o env --out .env"_s},
            .run = readByName};
}

} // namespace

int submitReadByName(Session &session, const Invocation &typed)
{
    const RequestTargets targets = distinctTargets(session, typed);
    Invocation given = withKeyArguments(session, typed, targets.front());
    if (!given.has(namedKeyOption) &&
        std::ranges::all_of(targets, [&](const auto &each) { return needsNoKey(session, each); }))
        given.options.insert(namedKeyOption, QStringList{api::valueKey.toString()});
    return submitReads(session, given, targets);
}

int changeByName(Session &session, const Invocation &typed)
{
    if (const auto folder = findFolder(session, typed, typed.argument(u"name"_s)))
        return changeFolder(session, typed, *folder);
    const RequestTargets targets = distinctTargets(session, typed);
    stopAtUnsupportedFolder(typed, targets.front());
    Invocation given = withKeyArguments(session, typed, targets.front());
    given = withImpliedKey(session, given, targets);
    if (canAsk() && !namesKeys(given))
        given.options.insert(namedKeyOption, askedKeys(session, targets.front()));
    return submitChanges(session, given, targets);
}

std::vector<Command> namedSecretCommands()
{
    return {changeCommand(), readCommand()};
}

} // namespace sb::cli
