// `sbctl read`: requests values, waits for them and reveals them.
#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/requests/read/awaited_read.h"
#include "cli/requests/read/reveal_command.h"
#include "cli/requests/submit/named_secret_commands.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/view/key_view.h"
#include "shared/api/provider_types.h"
#include "shared/core/private_file.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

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
    QStringList keys = given.options.take(keyOption);
    keys.removeDuplicates();
    // For a single-value secret, request the key `value` explicitly. Otherwise approvers would be
    // warned that the request reads all keys.
    if (keys.isEmpty() && needsNoKey(session, targets.front()))
        keys.append(api::valueKey.toString());
    confirmTargets(session, given, targets, api::RequestType::Read, keys);
    AwaitedReads reads;
    AwaitedRead &read = reads.emplace_back(session, keys);
    awaitReads(
        reads, timeout, u"Nothing was revealed."_s, [&] { read.request(targets.front().draft); },
        [&] {
            // The output depends on the names of the keys.
            if (keys.isEmpty())
                read.checkWraps();
        });
    // If only one key is read into a file or pipe, write just its exact value.
    if (session.form() == OutputForm::Table && (isToFile || !terminalWidth())) {
        if (keys.isEmpty() && returnedSingleValue(session, targets.front(), read))
            keys.append(api::valueKey.toString());
        if (keys.size() == 1)
            given.options.insert(keyOption, keys);
    }
    const int exitCode = revealAwaited(given, read);
    if (exitCode == exit_codes::notFound)
        withdrawReads(reads);
    return exitCode;
}

} // namespace

std::vector<Command> readCommands()
{
    const Command revealing = revealCommands().front();
    std::vector<Option> options = optionsOfAwaitedRead();
    options.push_back({keyOption, u"KEY"_s, u"Key to read (default: all)"_s, true});
    for (const Option &option : revealing.options) {
        if (option.name != keyOption && option.name != confirmOption)
            options.push_back(option);
    }
    options.push_back(readTimeoutOption());
    options.push_back(withoutQuestionOption());
    return {{.words = {u"read"_s},
             .positionals = {u"name"_s},
             .optionalPositionals = {u"key"_s},
             .repeatsLast = true,
             .options = std::move(options),
             .help =
                 u"Request values, wait for approval, and reveal them\n\nKeys passed as "
                 u"arguments must be known keys in the secret. Use --key for any others. If you "
                 u"send a single key to a file or pipe, sbctl writes its exact value. Pressing "
                 u"Ctrl+C or reaching --timeout withdraws the request. To submit a request "
                 u"without waiting, use “sbctl request read”."_s,
             .examples = {u"sbctl read shop/db PASSWORD"_s,
                          u"sbctl read shop/db --reason \"incident 4711\" -o env --out .env"_s},
             .run = readByName}};
}

} // namespace sb::cli
