// `sbctl copy`: an ordinary read whose values stay in memory, followed by an ordinary change. A
// value can only be revealed once, so anything that could block the change is checked before the
// reveal. Plain settings skip the read.
#include "cli/core/command_groups.h"
#include "cli/core/near_secrets.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/copy/copy_checks.h"
#include "cli/requests/copy/copy_types.h"
#include "cli/requests/copy/folder_copy.h"
#include "cli/requests/copy/plain_copy.h"
#include "cli/requests/read/awaited_read.h"
#include "cli/requests/read/value_reveal.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/api/store_rules.h"
#include "shared/client/inventory_api.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns a warning if the copy may turn a single-value secret into a key, or vice versa. Ends the
/// command if the change would fail, or if the user could avoid the conversion with an option.
QString checkedForm(const Copy &copy)
{
    const CopySide &destination = copy.destination;
    const QString from = core::quoted(copy.source.target.name);
    const QString to = core::quoted(destination.target.name);
    if (copy.foundKeys.isEmpty())
        return {};
    if (const auto malformed = api::findWarning(destination.preview, u"malformed_json");
        malformed && copy.newKeys() != onlyValueKey)
        stop(terminalSafe(u"Cannot copy keys to %1. %2"_s.arg(to, *malformed)));
    if (destination.isOneValue() && copy.newKeys() != onlyValueKey)
        stop(terminalSafe(u"%1 holds a single value and cannot have keys. To replace that value, "
                          u"specify one key and add --as value."_s.arg(to)));
    // With --as or --whole-value, the user has explicitly chosen between a single value and a key.
    if (!copy.newName.isEmpty() || api::isWholeValue(destination.target.draft.targetProviderConfig))
        return {};
    const CopyForm before = copy.sourceForm();
    const CopyForm after = copy.destinationForm();
    if (before == CopyForm::Unknown || after == CopyForm::Unknown)
        return u"sbctl cannot tell whether %1 holds a single value or keys, so “value” may be "
               u"copied in a different format."_s.arg(before == CopyForm::Unknown ? from : to);
    if (before == after)
        return {};
    if (after == CopyForm::Whole)
        return u"The key “value” in %1 will become the entire content of %2."_s.arg(from, to);
    // Don't add --whole-value automatically, because someone may have added keys to the secret
    // since an agent last checked.
    if (destination.isInAws())
        stop(terminalSafe(u"%1 holds a single value, which would become the key “value” in a JSON "
                          u"object. To make it the entire content of %2, add --whole-value. To "
                          u"make it a key, add --key value --as KEY."_s.arg(from, to)));
    return u"%1 holds a single value, which will become the key “value” in %2."_s.arg(from, to);
}

/// Returns a warning if the change may remove keys, unless --whole-value asks for that.
QString lostKeysWarning(const Copy &copy)
{
    const CopySide &destination = copy.destination;
    if (copy.destinationForm() != CopyForm::Whole || destination.isOneValue() ||
        api::isWholeValue(destination.target.draft.targetProviderConfig))
        return {};
    return (destination.isNew()
                ? u"If %1 has been created since an agent last checked, any keys in it will be "
                  u"lost."_s
                : u"The key “value” represents the whole secret, so any keys in %1 will be lost."_s)
        .arg(core::quoted(destination.target.name));
}

QString jsonWarningOf(const Copy &copy)
{
    return newJsonWarning(copy.destination.target, copy.destination.preview, copy.newKeys());
}

void confirmForm(Session &session, const Invocation &given, Copy &copy)
{
    QStringList lines;
    for (const QString &warning : {checkedForm(copy), lostKeysWarning(copy)}) {
        if (!warning.isEmpty() && !copy.shownWarnings.contains(warning)) {
            copy.shownWarnings.append(warning);
            lines.append(u"Warning: "_s + terminalSafe(warning));
        }
    }
    confirmWarnings(session, given, lines, Concern::Routine);
}

client::RequestDraft withSuffix(client::RequestDraft draft, const QString &reasonSuffix)
{
    draft.justification = QString(draft.justification + reasonSuffix).trimmed();
    return draft;
}

/// Ends the command if the server would refuse the change, whatever its values are.
void checkCopiedChange(Session &session, const Invocation &given, Copy &copy)
{
    // If the secret's keys aren't known yet, check with a key name that every store accepts.
    const QStringList keys = copy.foundKeys.isEmpty() ? onlyValueKey : copy.newKeys();
    const QString origin = originSuffix(copy.source.target.name);
    RequestTarget &target = copy.destination.target;
    for (;;) {
        auto response =
            session.tryCall(session.requests().checkPatch, withSuffix(target.draft, origin), keys);
        if (!response && asksForOtherReason(session, given, response.error(), target.draft))
            continue;
        session.orStop(std::move(response));
        break;
    }
    if (copy.destination.isHidden()) {
        copy.destination.preview =
            previewWithoutListing(session, withSuffix(target.draft, origin), keys);
        confirmExposedValues(session, given, {copy}, copy.shownWarnings);
    }
}

/// Prepares the copy. Ends the command if it can't work, before anyone is asked for approval.
Copy checkedCopy(Session &session, const Invocation &given)
{
    const auto sideOf = [&](const Invocation &options, const QString &argument) {
        return CopySide{
            namedTargets(session, options, QStringList{given.argument(argument)}).front()};
    };
    Copy copy{.source = sideOf({}, u"source"_s),
              .destination = sideOf(given, u"destination"_s),
              .newName = given.value(copyAs)};
    for (const CopySide *side : {&copy.source, &copy.destination}) {
        if (api::factsOf(side->type()).createsDatabaseUsers)
            stop(terminalSafe(u"%1 is a database role. Temporary database users can't be "
                              "copied."_s.arg(core::quoted(side->target.name))),
                 exit_codes::refused);
    }
    const RequestTarget &source = copy.source.target;
    const RequestTarget &destination = copy.destination.target;
    copy.keys = withKeyArguments(session, given, source).options.value(u"--key"_s);
    copy.keys.removeDuplicates();
    copy.keysOfRead = copy.foundKeys = copy.keys;
    if (given.has(copyAs) && (copy.keys.size() != 1 || copy.newName.isEmpty()))
        stop(copyAs + u" requires exactly one key and a new name for it."_s);
    if (source.name == destination.name && copy.renamed(copy.keys) == copy.keys)
        stop(u"The source and destination are the same secret. To copy a key within it, add %1."_s
                 .arg(copyAs));
    checkTypedKeys(session, given, destination, copy.renamed({}));
    // If a secret could be a single value, it's worth waiting briefly for an agent to report its
    // form.
    for (const CopySide *side : {&copy.source, &copy.destination}) {
        if (side->formOf(onlyValueKey, {}) == CopyForm::Unknown)
            (void)previewWithKeys(session, side->target, {});
    }
    previewSide(session, copy.source, api::RequestType::Read, copy.keys);
    stopAtGoneSecret(session, source, copy.source.preview);
    if (copy.keys.isEmpty())
        copy.foundKeys = copy.source.preview.secretKeys;
    checkWholeValue(copy);
    previewSide(session, copy.destination, api::RequestType::Patch, copy.newKeys());
    checkDirection(given, copy, copy.source.preview.isProduction);
    copy.destination.target.typed =
        confirmPlain({lock::typedLocationOf(destination.draft)}, destination.typed);
    return copy;
}

/// Like checkedCopy, but adds a hint if the destination looks like a folder, as users of `cp` may
/// expect that to work. Some stores allow names that end in a slash, so the hint only appears after
/// a failure.
Copy checkedCopyWithAdvice(Session &session, const Invocation &given)
{
    try {
        return checkedCopy(session, given);
    } catch (const Stop &) {
        const QString folder = given.argument(u"destination"_s);
        const QString last = given.argument(u"source"_s).section(u'/', -1).section(u':', -1);
        if (folder.endsWith(u'/') && !last.isEmpty())
            printError(terminalSafe(
                u"The destination must be a secret, not a folder. Did you mean %1?"_s.arg(
                    core::quoted(QString(folder + last)))));
        throw;
    }
}

/// Shows the warnings about the read that the copy is about to request.
void confirmSource(Session &session, const Invocation &given, const Copy &copy)
{
    if (const QString &name = copy.source.target.name; copy.source.isNew())
        confirmWarnings(
            session, given,
            QStringList{terminalSafe(
                u"Warning: The secret %1 did not exist when an agent last checked.%2"_s.arg(
                    core::quoted(name), nearSecretsText(session, name)))},
            Concern::Routine);
    // Suppress the prompt for the reason here, so that it appears only once, at the end.
    Invocation withReason = given;
    withReason.options.insert(copyReason, QStringList{given.value(copyReason)});
    RequestTargets sources{copy.source.target};
    confirmTargets(session, withReason, sources, api::RequestType::Read, copy.keys);
}

/// Shows the warnings about the change, and returns the user's reason.
QString confirmCopy(Session &session, const Invocation &given, Copy &copy)
{
    if (!given.has(copyRequest))
        confirmForm(session, given, copy);
    confirmExposedValues(session, given, {copy}, copy.shownWarnings);
    RequestTargets destinations{copy.destination.target};
    confirmTargets(session, given, destinations, api::RequestType::Patch, copy.newKeys());
    copy.destination.target = destinations.front();
    copy.shownWarnings.append(jsonWarningOf(copy));
    const QString reason = destinations.front().draft.justification.trimmed();
    if (reason.isEmpty() && copy.needsReason())
        stop(u"Specify a reason for the approvers with --reason."_s);
    checkCopiedChange(session, given, copy);
    return copy.destination.target.draft.justification.trimmed();
}

void takeRead(const Invocation &given, const Copy &copy, AwaitedRead &read)
{
    read.takeExisting(given.value(copyRequest));
    const api::AccessRequest &request = read.current();
    if (request.shownName() != copy.source.preview.secretName &&
        request.shownName() != copy.source.target.name)
        stop(terminalSafe(
            u"This request is for %1. Specify that secret first, then the destination."_s.arg(
                core::quoted(request.shownName()))));
    if (copy.keys.isEmpty() && !request.targetKeys.isEmpty())
        stop(terminalSafe(u"This request covers only %1. Specify the keys to copy."_s.arg(
            core::enumeration(request.targetKeys))));
}

void askBeforeReveal(Session &session, const Invocation &given, Copy &copy, const AwaitedRead &read)
{
    confirmForm(session, given, copy);
    confirmExposedValues(session, given, {copy}, copy.shownWarnings);
    confirmNewMistakes(session, given, copy.destination);
    copy.shownWarnings += copy.destination.target.shownMistakes;
    // Check again, because the keys may not have been known before the read.
    if (const QString json = jsonWarningOf(copy);
        !json.isEmpty() && !copy.shownWarnings.contains(json))
        confirmWarnings(session, given, QStringList{json}, Concern::Routine);
    checkCopiedChange(session, askingAgainForReason(given), copy);
    // The source may have changed while a prompt was waiting.
    stopAtOutdatedRead(session.orStop(fetchRequest(session, read.requestId())));
}

int submitCopy(Session &session, const Invocation &given, const Copy &copy,
               const std::optional<QUuid> &readId, SourceValues revealed)
{
    std::vector<client::PatchValue> values;
    QStringList mistakes;
    for (client::RevealedValue &each : revealed) {
        mistakes += valueMistakes(copy.destination.type(),
                                  nameOfValue(copy.source.target, each.keyName), each.value);
        values.push_back(copiedValue(copy, std::move(each)));
    }
    confirmWarnings(session, given, mistakes + convertForDestination(copy, values),
                    mistakes.isEmpty() ? Concern::Routine : Concern::LikelyMistake);
    const QString origin = originSuffix(copy.source.target.name, readId, values);
    RequestTarget target = copy.destination.target;
    target.printsValues = !readId;
    return submitEach(session, askingAgainForReason(given), {target},
                      [&](const client::RequestDraft &draft) {
                          return sendRequest(session, withSuffix(draft, origin),
                                             {.values = &values}, target.typed);
                      });
}

/// Returns whether the read failed because the source doesn't exist. When a read fails, the agent
/// also reports whether the secret exists.
bool hasFoundNoSource(Session &session, const Copy &copy, const api::AccessRequest &read)
{
    return read.status == api::RequestStatus::Failed && read.secretId && !copy.source.isHidden() &&
           session.call(client::InventoryApi(session.api()).details, *read.secretId).state ==
               api::SecretState::Missing;
}

int copyValues(Session &session, const Invocation &given)
{
    const auto timeout = timeoutOf(given);
    if (const auto folder = findFolder(session, {}, given.argument(u"source"_s)))
        return copyFolder(session, given, *folder);
    if (given.has(u"--all"_s))
        stop(u"--all only applies to folders. To copy all keys of a secret, don't name any."_s);
    Copy copy = checkedCopyWithAdvice(session, given);
    auto plainValues = fetchPlainValues(session, given, copy);
    if (!plainValues && !given.has(copyRequest))
        confirmSource(session, given, copy);
    const QString reason = confirmCopy(session, given, copy);
    if (plainValues) {
        checkStillCurrent(session, given, copy, *plainValues);
        return submitCopy(session, given, copy, std::nullopt, std::move(*plainValues));
    }
    client::RequestDraft draft = copy.source.target.draft;
    draft.justification = u"%1 (copy to %2)"_s.arg(reason, copy.destination.target.name).trimmed();
    AwaitedReads reads;
    AwaitedRead &read = reads.emplace_back(session, copy.keys);
    try {
        awaitReads(
            reads, timeout, u"Nothing was copied."_s,
            [&] {
                if (given.has(copyRequest))
                    takeRead(given, copy, read);
                else
                    read.request(draft);
                checkDirection(given, copy, read.current().isProduction());
                // With a lock file, creating the opener shows which secret the values belong to, or
                // refuses to reveal them.
                (void)read.opener();
            },
            [&] {
                read.checkWraps();
                checkBeforeReveal(session, given, copy, read);
                askBeforeReveal(session, given, copy, read);
            });
    } catch (const Stop &end) {
        if (end.exitCode == exit_codes::refused && hasFoundNoSource(session, copy, read.current()))
            return exit_codes::notFound;
        throw;
    }
    auto revealed = revealReads(reads);
    try {
        return submitCopy(session, given, copy, read.requestId(), std::move(revealed.front()));
    } catch (const Stop &) {
        printError(u"The values have already been revealed. To try again, request a new read."_s);
        throw;
    }
}

} // namespace

std::vector<Command> copyCommands()
{
    std::vector<Option> options = submitCommands().front().options;
    std::erase_if(options, [](const Option &option) {
        return !QStringList{copyReason, u"--not-before"_s, u"--due"_s, u"--whole-value"_s,
                            waitOption().name}
                    .contains(option.name);
    });
    options.insert(
        options.end(),
        {{u"--key"_s, u"KEY"_s, u"Key to copy (default: all keys of a secret)"_s, true},
         {u"--all"_s, {}, u"Copy every known secret in the source folder and its subfolders"_s},
         {copyAs, u"KEY"_s, u"Name for the key in the destination (single key only)"_s},
         {copyAnyway, {}, u"Allow copying from production to a non-production secret"_s},
         {copyRequest, u"REQUEST"_s,
          u"Use this read request for the source instead of creating one"_s},
         readTimeoutOption(),
         withoutQuestionOption()});
    return {
        {.words = {u"copy"_s},
         .positionals = {u"source"_s, u"destination"_s},
         .optionalPositionals = {u"key"_s},
         .repeatsLast = true,
         .options = std::move(options),
         .help =
             u"Copy values from one secret to another\n\nsbctl requests a read of the source "
             u"and waits for approval. It then reveals the values in memory and requests a "
             u"change to the destination. sbctl never prints or saves hidden values, but a copy "
             u"still counts as a reveal. Other keys in the destination are unchanged. Values "
             u"keep their types, and sbctl warns you if the destination can't hold one. Locked "
             u"secrets cannot be copied.\n\nIf every key is plain in both secrets, sbctl skips "
             u"the read, so only the change needs approval.\n\nThe source and destination can "
             u"also both be folders, as in “sbctl change”. Each key then means one secret. The "
             u"reads are decided together, and so are the changes."_s,
         .examples = {u"sbctl copy eu:shop/db aws:shop/database USER PASSWORD --reason \"move\""_s,
                      u"sbctl copy shop/db shop/cache PASSWORD --as DB_PASSWORD"_s,
                      u"sbctl copy /shop/staging/ /shop/prod/ API_URL LOG_LEVEL"_s},
         .run = copyValues}};
}

} // namespace sb::cli
