#include "cli/requests/submit/named_secret_commands.h"

#include "cli/core/command_groups.h"
#include "cli/requests/submit/folder_change.h"
#include "cli/requests/submit/joint_change.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/submit_commands.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/submit/value_options.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <set>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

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
            u"%1 is a folder. Name a secret in it. sbctl can only change a folder in stores with one value per secret. To change several secrets in this store as a set, run “sbctl change” with --secret NAME for each additional secret."_s
                .arg(core::quoted(target.name))),
        isRefusal ? exit_codes::refused : exit_codes::usage);
}

int changeSecrets(Session &session, const Invocation &given)
{
    const std::vector<Invocation> perSecret = optionsPerSecret(given);
    return perSecret.size() > 1 ? changeTogether(session, given, perSecret)
                                : changeByName(session, given);
}

Command changeCommand()
{
    std::vector<Option> options = submitCommands().front().options;
    for (Option &option : options) {
        if (option.name == "--also"_L1)
            option.valueName = u"NAME"_s;
        if (option.name == envFile)
            option.isRepeatable = true;
    }
    options.push_back(
        {nextSecretOption, u"NAME"_s,
         u"Another secret to change in the same set, with the keys specified after this option"_s,
         true});
    return {
        .words = {u"change"_s},
        .positionals = {u"name"_s},
        .optionalPositionals = {u"key"_s},
        .repeatsLast = true,
        .options = std::move(options),
        .help =
            u"Request new values for a secret by name\n\nsbctl prompts for the values and "
            u"a reason. Once the request is approved, an agent writes the values. Keys "
            u"passed as arguments must be known keys in the secret. Use --key for any "
            u"others. You can omit the key for a parameter, unless it holds JSON. Values "
            u"cannot be passed as arguments.\n\nThe name can also be a folder: "
            u"/shop/prod/ in Parameter Store, or 'prod-*' in Azure and Google. Each key "
            u"then means one secret in that folder, and nothing is written until all of "
            u"them are approved.\n\nTo change other secrets together, add --secret for each "
            u"additional one. Options such as --key and --generate then apply to the secret before them."_s,
        .examples = {u"sbctl change shop/db PASSWORD"_s,
                     u"sbctl change eu:shop/db --generate PASSWORD --reason \"rotation\""_s,
                     u"sbctl change /shop/prod/ DB_USER DB_PASSWORD --reason OPS-1"_s,
                     u"sbctl change /shop/prod/ --env-file release.env --wait"_s,
                     u"sbctl change shop/db --key PASSWORD --secret shop/api --generate TOKEN"_s},
        .run = changeSecrets};
}

} // namespace

bool needsNoKey(Session &session, const RequestTarget &target)
{
    if (!api::factsOf(target.draft.targetProviderType).impliesValueKey)
        return false;
    const api::RequestPreview preview = previewWithKeys(session, target, {});
    // Malformed JSON also counts as text, but replacing it entirely would drop its other keys.
    return preview.secretForm == "text"_L1 && !api::findWarning(preview, u"malformed_json");
}

int submitReadByName(Session &session, const Invocation &typed)
{
    const RequestTargets targets = distinctTargets(session, typed);
    Invocation given = withKeyArguments(session, typed, targets.front());
    if (!given.has(keyOption) &&
        std::ranges::all_of(targets, [&](const auto &each) { return needsNoKey(session, each); }))
        given.options.insert(keyOption, QStringList{api::valueKey.toString()});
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
        given.options.insert(keyOption, askedKeys(session, targets.front()));
    return submitChanges(session, given, targets);
}

std::vector<Command> changeCommands()
{
    return {changeCommand()};
}

} // namespace sb::cli
