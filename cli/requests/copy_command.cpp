// `sbctl copy`: an ordinary read, whose values stay in memory, and then an ordinary change. A value
// opens only once, so all that could refuse the change is checked before the reveal.
#include "cli/core/command_groups.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/awaited_read.h"
#include "cli/requests/decide_several.h"
#include "cli/requests/key_view.h"
#include "cli/requests/named_targets.h"
#include "cli/requests/request_view.h"
#include "cli/requests/submit_commands.h"
#include "cli/requests/typed_keys.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/store_rules.h"
#include "shared/client/inventory_api.h"
#include "shared/codec/json_reader.h"
#include "shared/contract/limits.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString copyAs = u"--as"_s;
const QString copyAnyway = u"--anyway"_s;
const QString copyReason = u"--reason"_s;
const QString copyRequest = u"--request"_s;

struct CopySide
{
    RequestTarget target = {};
    /// Empty if the caller may not list the secret.
    api::RequestPreview preview = {};

    [[nodiscard]] bool isHidden() const { return preview.secretName.isEmpty(); }
};

struct Copy
{
    CopySide source = {};
    CopySide destination = {};
    /// Keys of the source. None means all.
    QStringList keys = {};
    /// The name that the only key gets. Empty: each key keeps its name.
    QString newName = {};

    [[nodiscard]] QStringList renamed(const QStringList &names) const
    {
        return newName.isEmpty() ? names : QStringList{newName};
    }
};

/// Unlike fetchPreview(), ends the command if the server refuses the draft or does not answer.
void previewSide(Session &session, CopySide &side, api::RequestType type, const QStringList &keys)
{
    if (keys.size() > contract::maxKeysOfRequest)
        stop(u"These are %1 keys, and a change has at most %2. Name the keys, and copy them in "
             "parts."_s.arg(keys.size())
                 .arg(contract::maxKeysOfRequest));
    if (keys.size() > 1 && std::ranges::any_of(keys, [&](const QString &key) {
            return api::isValueKey(side.target.draft.targetProviderType, key);
        }))
        stop(harmless(
            u"In %1, the key “value” is the whole secret. Copy that key by itself, with %2."_s.arg(
                core::quoted(side.target.name), copyAs)));
    auto answer =
        session.tryCall(session.requests().preview, previewDraftOf(side.target.draft, type, keys));
    if (answer || answer.error().status != 403)
        side.preview = session.orStop(std::move(answer));
    stopAtRefusedPath(side.preview);
    if (side.preview.isLocked || lockOf(side.target.draft))
        stop(harmless(u"%1 is locked, and a copy would let the server see its values."_s.arg(
                 core::quoted(side.target.name))),
             exit_codes::refused);
    checkHasLock(side.preview, side.target.draft);
}

void checkDirection(const Invocation &given, const Copy &copy, bool isFromProduction)
{
    if (!isFromProduction || copy.destination.preview.isProduction || given.has(copyAnyway))
        return;
    stop(harmless(
        u"%1 is production, and %2. More people may be able to read the values there. If that is intended, add %3."_s
            .arg(
                core::quoted(copy.source.target.name),
                (copy.destination.isHidden() ? u"sbctl cannot see whether %1 is"_s : u"%1 is not"_s)
                    .arg(core::quoted(copy.destination.target.name)),
                copyAnyway)));
}

void checkWholeValue(const Copy &copy, const QStringList &newKeys)
{
    const client::RequestDraft &draft = copy.destination.target.draft;
    if (api::isWholeValue(draft.targetProviderConfig) &&
        (draft.targetProviderType != api::typeWithWholeValues ||
         newKeys != QStringList{u"value"_s}))
        stop(
            u"--whole-value needs a destination in %1, and only the key “value”. Name one key, and "
            "add --as value."_s.arg(api::typeWithWholeValues));
}

/// Ends the command if the copy cannot work, before anybody is asked for an approval.
Copy checkedCopy(Session &session, const Invocation &given)
{
    const auto sideOf = [&](const Invocation &options, const QString &argument) {
        return CopySide{
            namedTargets(session, options, QStringList{given.argument(argument)}).front()};
    };
    Copy copy{.source = sideOf({}, u"source"_s),
              .destination = sideOf(given, u"destination"_s),
              .newName = given.value(copyAs)};
    const RequestTarget &source = copy.source.target;
    const RequestTarget &destination = copy.destination.target;
    copy.keys = withKeyArguments(session, given, source).options.value(u"--key"_s);
    copy.keys.removeDuplicates();
    if (source.state == api::SecretState::Missing)
        stop(harmless(u"There is no secret %1."_s.arg(core::quoted(source.name))),
             exit_codes::notFound);
    if (given.has(copyAs) && (copy.keys.size() != 1 || copy.newName.isEmpty()))
        stop(copyAs + u" needs exactly one key, and its new name."_s);
    if (source.name == destination.name && copy.renamed(copy.keys) == copy.keys)
        stop(u"Source and destination are the same secret. To copy a key inside it, add %1."_s.arg(
            copyAs));
    checkTypedKeys(session, given, destination, copy.renamed({}));
    checkWholeValue(copy, copy.renamed(copy.keys));
    if (destination.draft.dueAt)
        session.requireFeature(u"/due_at"_s);
    previewSide(session, copy.source, api::RequestType::Read, copy.keys);
    previewSide(session, copy.destination, api::RequestType::Patch,
                copy.renamed(copy.keys.isEmpty() ? copy.source.preview.secretKeys : copy.keys));
    if (const auto id = copy.destination.preview.secretId;
        id && !session.call(client::InventoryApi(session.api()).details, *id).mayRequest)
        stop(harmless(u"You may not request a change of %1."_s.arg(core::quoted(destination.name))),
             exit_codes::forbidden);
    checkDirection(given, copy, copy.source.preview.isProduction);
    copy.destination.target.typed =
        confirmPlain({lock::typedLocationOf(destination.draft)}, destination.typed);
    return copy;
}

/// Shows the warnings about both secrets, and returns the reason that the person has given.
QString confirmCopy(Session &session, const Invocation &given, Copy &copy)
{
    // The question for the reason comes once, and last.
    Invocation withReason = given;
    withReason.options.insert(copyReason, QStringList{given.value(copyReason)});
    RequestTargets sources{copy.source.target};
    if (!given.has(copyRequest))
        confirmTargets(session, withReason, sources, api::RequestType::Read, copy.keys);
    RequestTargets destinations{copy.destination.target};
    confirmTargets(session, given, destinations, api::RequestType::Patch,
                   copy.renamed(copy.keys.isEmpty() ? copy.source.preview.secretKeys : copy.keys));
    copy.destination.target = destinations.front();
    const QString reason = destinations.front().draft.justification.trimmed();
    // The server would take the name that sbctl appends for a reason.
    const auto needsReason = [](const CopySide &side) {
        return side.isHidden() || side.preview.requireJustification;
    };
    if (reason.isEmpty() && (needsReason(copy.source) || needsReason(copy.destination)))
        stop(u"Give the reason with --reason. The approvers read it."_s);
    return reason;
}

void takeRead(const Invocation &given, const Copy &copy, AwaitedRead &read)
{
    read.takeExisting(given.value(copyRequest));
    const api::AccessRequest &request = read.current();
    if (request.shownName() != copy.source.preview.secretName &&
        request.shownName() != copy.source.target.name)
        stop(harmless(u"The request reads %1. Name that secret first, then the destination."_s.arg(
            core::quoted(request.shownName()))));
    if (copy.keys.isEmpty() && !request.targetKeys.isEmpty())
        stop(harmless(u"The request reads only %1. Name the keys to copy."_s.arg(
            core::enumeration(request.targetKeys))));
}

/// The approval of the read may have taken hours, so the destination is checked again.
void checkBeforeReveal(Session &session, const Invocation &given, Copy &copy,
                       const AwaitedRead &read)
{
    const api::AccessRequest &request = read.current();
    if (const qsizetype at = request.warnings.indexOf("read_before_change"_L1); at >= 0)
        stop(harmless(api::warningLines(request).at(at)) + u" Copy the values after that change."_s,
             exit_codes::conflict);
    // The agent leaves out keys whose names no request can have.
    if (copy.keys.isEmpty() && !request.note.isEmpty())
        stop(harmless(request.note) + u" Name the keys to copy."_s, exit_codes::conflict);
    QStringList keys;
    for (const api::WrapInfo &wrap : read.wraps())
        keys.append(wrap.keyName);
    if (keys.isEmpty())
        stop(u"The agent found no keys in the secret."_s, exit_codes::notFound);
    previewSide(session, copy.destination, api::RequestType::Patch, copy.renamed(keys));
    checkDirection(given, copy, request.isProduction());
    if (const auto time = copy.destination.target.draft.notBefore;
        time && *time <= core::SystemClock().now())
        stop(u"The time of --not-before has passed."_s, exit_codes::conflict);
}

/// A reveal gives text. Only a key that the destination already has can keep another type.
void warnOfType(const CopySide &destination, const client::PatchValue &value)
{
    const client::RequestDraft &draft = destination.target.draft;
    if (destination.preview.secretKeys.contains(value.keyName) ||
        api::isOfWholeSecret(draft.targetProviderType, draft.targetProviderConfig,
                             QStringList{value.keyName}))
        return;
    const auto json = codec::JsonDocument::parse(viewOf(value.value));
    if (json && !json->root().isString() && !json->root().isNull())
        printError(harmless(
            u"Warning: The value of %1 looks like a number, boolean, list or object. A new key is written as text."_s
                .arg(core::quoted(value.keyName))));
}

int revealAndSubmit(Session &session, Invocation given, const Copy &copy, AwaitedRead &read)
{
    std::vector<client::PatchValue> values;
    for (const api::WrapInfo &wrap : read.wraps()) {
        values.push_back({.keyName = copy.renamed(QStringList{wrap.keyName}).first(),
                          .value = read.reveal(wrap)});
        warnOfType(copy.destination, values.back());
    }
    // After a refused reason, submitEach() then asks a person for another one.
    if (!given.has(withoutQuestionOption().name))
        given.options.remove(copyReason);
    const QString origin = u"(copy from %1)"_s.arg(copy.source.target.name);
    const RequestTarget &target = copy.destination.target;
    return submitEach(session, given, {target}, [&](client::RequestDraft draft) {
        draft.justification = QString(draft.justification + u' ' + origin).trimmed();
        return sendRequest(session, draft, {.values = &values}, target.typed);
    });
}

int copyValues(Session &session, const Invocation &given)
{
    // An unset variable must not use up the values of the newest request.
    if (given.has(copyRequest) && given.value(copyRequest).isEmpty())
        stop(copyRequest + u" is empty. Give the ID of the request."_s);
    const auto timeout = timeoutOf(given);
    Copy copy = checkedCopy(session, given);
    client::RequestDraft draft = copy.source.target.draft;
    draft.justification =
        u"%1 (copy to %2)"_s.arg(confirmCopy(session, given, copy), copy.destination.target.name)
            .trimmed();
    AwaitedReads reads;
    AwaitedRead &read = reads.emplace_back(session, copy.keys);
    awaitReads(
        reads, timeout, u"Nothing was copied."_s,
        [&] {
            if (given.has(copyRequest))
                takeRead(given, copy, read);
            else
                read.request(draft);
            checkDirection(given, copy, read.current().isProduction());
            // With a lock file, this tells whose values these are, or refuses them.
            (void)read.opener();
        },
        [&] { checkBeforeReveal(session, given, copy, read); });
    try {
        return revealAndSubmit(session, given, copy, read);
    } catch (const Stop &) {
        printError(u"The reveal is used up, so another try needs a new read."_s);
        throw;
    }
}

} // namespace

std::vector<Command> copyCommands()
{
    std::vector<Option> options = submitCommands().front().options;
    std::erase_if(options, [](const Option &option) {
        return !QStringList{copyReason, u"--not-before"_s, u"--due"_s, u"--whole-value"_s}.contains(
            option.name);
    });
    options.insert(
        options.end(),
        {{u"--key"_s, u"KEY"_s, u"Key to copy (default: all)"_s, true},
         {copyAs, u"KEY"_s, u"Name of the only key in the destination"_s},
         {copyAnyway, {}, u"Copy from production to a secret that is not production"_s},
         {copyRequest, u"REQUEST"_s, u"Use this read of the source in place of a new one"_s},
         readTimeoutOption(),
         withoutQuestionOption()});
    return {
        {.words = {u"copy"_s},
         .positionals = {u"source"_s, u"destination"_s},
         .optionalPositionals = {u"key"_s},
         .repeatsLast = true,
         .options = std::move(options),
         .help =
             u"Copy values from one secret to another\n\nsbctl requests a read of the source and waits for its approval. Then it reveals the values into memory, and requests a change of the destination. It prints and stores no value. Still, a copy counts as a reveal. Other keys of the destination stay. Locked secrets cannot be copied."_s,
         .examples = {u"sbctl copy eu:shop/db aws:shop/database USER PASSWORD --reason \"move\""_s,
                      u"sbctl copy shop/db shop/cache PASSWORD --as DB_PASSWORD"_s},
         .run = copyValues}};
}

} // namespace sb::cli
