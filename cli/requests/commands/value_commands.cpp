// `sbctl value`: values that a requester asks other people to enter.
#include "cli/core/command_groups.h"
#include "cli/core/named_objects.h"
#include "cli/core/report.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/provider_types.h"
#include "shared/contract/routes.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/order_request.h"
#include "shared/model/request_warning.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString askedKeyOption = u"--key"_s;
const QString askedSecretOption = u"--secret"_s;
const QString enteredFileOption = u"--value-file"_s;
const QString enteredStdinOption = u"--stdin"_s;

int listWanted(Session &session, const Invocation &)
{
    session.requireLogin();
    const auto wanted = session.get(contract::pathOf(contract::routes::wantedValues));
    return session.showList(wanted.value,
                            {{u"REQUEST"_s, u"request_id"_s},
                             {u"KEY"_s, u"key_name"_s},
                             {u"SECRET"_s, u"effective_ref"_s, Shown::InPipes},
                             {u"SECRET"_s, u"secret_name|effective_ref"_s, Shown::AtTerminal},
                             {u"STORE"_s, u"cluster_name"_s, Shown::AtWideTerminal},
                             {u"MOUNT"_s, u"kv_mount"_s, Shown::AtWideTerminal},
                             {u"PROJECT"_s, u"project_name"_s},
                             {u"ENVIRONMENT"_s, u"environment"_s},
                             {u"REQUESTER"_s, u"requester_email"_s},
                             {u"NOTE"_s, u"note"_s},
                             {u"EXPIRES"_s, u"expires_at"_s}});
}

/// Finds the value to enter among those that the caller was asked for, because they may not be
/// allowed to see the request itself.
api::WantedValue chosenWanted(Session &session, const Invocation &given)
{
    auto wanted = session.call(session.requests().wantedValues);
    std::erase_if(wanted.items, [&](const api::WantedValue &one) {
        return !core::toText(one.requestId).startsWith(given.argument(u"request"_s).toLower()) ||
               (given.has(askedKeyOption) && one.keyName != given.value(askedKeyOption)) ||
               (given.has(askedSecretOption) && one.shownName() != given.value(askedSecretOption) &&
                one.effectiveRef !=
                    api::foldedName(one.providerType, given.value(askedSecretOption)));
    });
    if (wanted.items.empty())
        refuseValuesInKeys(given.options.value(askedKeyOption), {});
    if (wanted.items.empty())
        stop(u"You haven't been asked for that value. Run “sbctl value list” to see the values "
             u"you've been asked for."_s,
             exit_codes::notFound);
    if (wanted.items.size() > 1)
        stop(u"Multiple values match. Specify the full request ID, and the key with --key. Run "
             u"“sbctl value list” to see them."_s);
    return wanted.items.front();
}

lock::Secrets typedWantedSecret(const Invocation &given, const api::Location &secret)
{
    if (!given.has(askedSecretOption))
        return {};
    const QString text = given.value(askedSecretOption);
    if (api::foldedName(secret.providerType, text) == secret.effectiveRef)
        return {{.effectiveRef = text}};
    return orRefuse(lock::typedSecretsOf(ownLocks(), text, secret));
}

int enterValue(Session &session, const Invocation &given)
{
    if (given.has(enteredFileOption) && given.has(enteredStdinOption))
        stop(u"Use either %1 or %2."_s.arg(enteredFileOption, enteredStdinOption));
    session.requireLogin();
    const api::WantedValue wanted = chosenWanted(session, given);
    const api::Location secret = lock::wantedSecretOf(wanted);
    orRefuse(lock::checkNotLocked(ownLocks(), secret, u"Entering a value for someone else"_s));
    // Print the note first, because a long one would push the secret's name off the screen.
    if (!wanted.note.isEmpty())
        printError(terminalSafe(u"Note: "_s + wanted.note));
    printError(terminalSafe(u"%1 needs a value from you for %2 in %3."_s.arg(
        core::personText(wanted.requesterName, wanted.requesterEmail), core::quoted(wanted.keyName),
        api::destinationOf(wanted))));
    if (wanted.requesterHasAccess.value_or(false))
        printError(u"Warning: "_s + model::warningText(u"requester_has_access"_s));
    confirmPlain({secret}, typedWantedSecret(given, secret));
    constexpr int keyCells = 60;
    const QString prompt = u"Value for "_s + cutAtEnd(terminalSafe(wanted.keyName), keyCells);
    const core::SecretBytes value = orStop(
        given.has(enteredFileOption)    ? readSecretFromFile(given.value(enteredFileOption),
                                                             u"the %1 file"_s.arg(enteredFileOption))
        : given.has(enteredStdinOption) ? readValueFromStdin()
                                        : promptTwice(prompt, enteredFileOption));
    const QStringList mistakes = valueMistakes(
        wanted.providerType,
        api::isValueKey(wanted.providerType, wanted.keyName) ? wanted.shownName() : wanted.keyName,
        value);
    if (!mistakes.isEmpty())
        confirm(given, {.lines = mistakes,
                        .question = u"Submit the value anyway?"_s,
                        .outcome = u"The value was not sent."_s});
    session.orStop(session.tryCall(session.requests().enterValue, wanted.requestId, wanted.keyName,
                                   value, client::makeIdempotencyKey()));
    const QString id = core::toText(wanted.requestId);
    return reportChange(session,
                        u"Value entered. It will not be shown in the request. If you entered the "
                        u"wrong value, run: sbctl value decline %1 --reason TEXT"_s.arg(id),
                        id, u"entered"_s);
}

int declineValue(Session &session, const Invocation &given)
{
    const QString reason = given.value(u"--reason"_s);
    if (reason.isEmpty())
        stop(u"Specify a reason for the requester with --reason."_s);
    session.requireLogin();
    const QString id = lookUpAskingRequest(session, given.argument(u"request"_s));
    session.orStop(session.tryCall(session.requests().decline, QUuid(id), reason,
                                   client::makeIdempotencyKey()));
    return reportChange(
        session, u"Declined. The request was rejected, and the requester will see your reason."_s,
        id, u"declined"_s);
}

int createLink(Session &session, const Invocation &given)
{
    session.requireLogin();
    const client::RequestApi &requests = session.requests();
    const QUuid id(lookUpRequest(session, given.argument(u"request"_s)));
    const api::AccessRequest request = session.call(requests.get, id);
    refuseValuesInKeys(given.options.value(askedKeyOption), request.targetKeys);
    const api::Location secret = lock::shownLocationOf(request);
    orRefuse(lock::checkNotLocked(ownLocks(), secret, u"Requesting a value by link"_s));
    QStringList keys;
    for (const api::AskedValue &asked : request.askedValues) {
        if (asked.isByLink() && !asked.enteredAt)
            keys.append(asked.keyName);
    }
    if (keys.isEmpty())
        stop(u"This request is not waiting for a value from a link."_s, exit_codes::refused);
    if (keys.size() > 1 && !given.has(askedKeyOption))
        stop(terminalSafe(u"Specify the key with --key: %1."_s.arg(core::alternatives(keys))));
    // A script only gets a warning, because the value won't be sent from this machine.
    if (canAsk())
        confirmPlain({secret}, {});
    else
        warnIfPlain(secret);
    const client::NewLink made = session.call(
        requests.createLink, id, given.has(askedKeyOption) ? given.value(askedKeyOption) : keys[0]);
    printOnceOnly();
    if (session.form() == OutputForm::Json) {
        codec::JsonWriter json;
        json.beginObject().field(u"key_name", made.link.keyName);
        json.field(u"expires_at", made.link.expiresAt, codec::TimeFormat::Tn);
        json.key(u"url").utf8(made.url.view()).endObject();
        writeOutput(json.take());
    } else {
        writeOutput(made.url.view());
    }
    print({});
    printNote(
        u"Send this link only to the person who has the value. The link won't be shown again. It "
        u"can be used once, is valid until %1, and replaces any earlier link."_s.arg(
            localTime(made.link.expiresAt)));
    return exit_codes::done;
}

} // namespace

std::vector<Command> valueCommands()
{
    const Option key{askedKeyOption, u"KEY"_s,
                     u"Key that the value is for (default: the only key)"_s};
    return {
        {.words = {u"value"_s, u"list"_s},
         .help = u"List the values that colleagues asked you for"_s,
         .examples = {u"sbctl value list"_s},
         .run = listWanted},
        {.words = {u"value"_s, u"enter"_s},
         .positionals = {u"request"_s},
         .options =
             {key,
              {askedSecretOption, u"PATH"_s,
               u"Secret that the value is for. Required in scripts if you have a lock file"_s},
              {enteredFileOption, u"PATH"_s, u"Use the exact contents of a file"_s},
              {enteredStdinOption, {}, u"Read the value from standard input"_s},
              {withoutQuestionOption().name,
               {},
               u"Continue even if the value looks like a mistake"_s}},
         .help = u"Enter a value that a colleague asked you for\n\nAfter you enter it, you cannot "
                 u"change the value or vote on the request."_s,
         .examples = {u"sbctl value enter d68d11b5"_s,
                      u"sbctl value enter d68d11b5 --key CERT --value-file shop.pem"_s},
         .run = enterValue},
        {.words = {u"value"_s, u"decline"_s},
         .positionals = {u"request"_s},
         .options = {{u"--reason"_s, u"TEXT"_s, u"Reason, shown to the requester (required)"_s}},
         .help = u"Decline to enter a value, and reject the request\n\nYou can still do this after "
                 u"entering the value, as long as no agent has fetched a value. To ask a question "
                 u"instead, use “sbctl request comment”."_s,
         .examples = {u"sbctl value decline d68d11b5 --reason \"Bo has this key\""_s},
         .run = declineValue},
        {.words = {u"value"_s, u"link"_s},
         .positionals = {u"request"_s},
         .options = {key},
         .help = u"Create a link for entering a value in your request\n\nThe key must have been "
                 u"requested with --ask-link. The link can be used once, is valid for 3 days, and "
                 u"does not require an account."_s,
         .examples = {u"sbctl value link d68d11b5"_s},
         .run = createLink}};
}

} // namespace sb::cli
