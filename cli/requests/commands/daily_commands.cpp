// Short versions of the common commands, which delegate to their long forms.
#include "cli/core/arguments.h"
#include "cli/core/command_groups.h"
#include "cli/core/named_objects.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/view/set_scope.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/typed_input.h"
#include "shared/client/inventory_api.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

Command longForm(const std::vector<Command> &all, const QString &words)
{
    return *std::ranges::find(all, words.split(u' '), &Command::words);
}

/// Announces a search for `word`. Ends the command if it wouldn't find any secret.
void announceSearch(Session &session, const QString &word)
{
    namespace query = contract::query_names;
    session.requireLogin();
    const auto page =
        session.get(contract::pathOf(contract::routes::secrets),
                    {{query::search, word}, {query::withKeys, u"true"_s}, {query::limit, u"1"_s}});
    if (page.value[u"items"].toArray().isEmpty())
        stop(u"No secrets match “%1”."_s.arg(word));
    printError(u"Searching for “%1”."_s.arg(word));
}

/// Ends the command if the words look like another tool's syntax, such as `secrets set NAME
/// KEY=value`. Users who really want to search for such words can use --search.
void checkSearchWords(Session &session, const QStringList &words)
{
    if (QStringList{u"set"_s, u"get"_s, u"show"_s, u"delete"_s, u"list"_s}.contains(
            words.first())) {
        printError(unknownCommand({u"secrets"_s, words.first()}));
        if (words.size() == 1)
            return announceSearch(session, words.first());
    } else if (std::ranges::all_of(words, [](const QString &word) {
                   return api::validateTypedKey(word, {}).isEmpty();
               })) {
        return;
    }
    stop(u"Nothing was sent. Values cannot be passed as arguments. If you typed a value, remove it "
         u"from your shell history. To search for a command name or a word that contains “=”, use "
         u"--search."_s);
}

Command secretsCommand(const Command &list)
{
    return {.words = {u"secrets"_s},
            .optionalPositionals = {u"text"_s},
            .repeatsLast = true,
            .options = list.options,
            .help = u"Search secrets by name and known keys\n\nValues are not shown. Use “sbctl "
                    u"read” to request them."_s,
            .examples = {u"sbctl secrets stripe"_s, u"sbctl secrets --due-within 30d"_s},
            .run = [run = list.run](Session &session, const Invocation &typed) {
                QStringList words = QStringList{typed.argument(u"text"_s)} + typed.further;
                checkSearchWords(session, words);
                words.prepend(typed.value(u"--search"_s));
                Invocation given{.options = typed.options};
                if (const QString text = words.join(u' ').trimmed(); !text.isEmpty())
                    given.options.insert(u"--search"_s, QStringList{text});
                return run(session, given);
            }};
}

/// Returns whether `text` refers to a request. Ends the command if it could refer to both a request
/// and a secret.
bool meansRequest(Session &session, const QString &text)
{
    // Anything that the caller may not see counts as not found. Other failures end the command,
    // because we can't determine what the text refers to.
    const auto isFound = [&](const auto &response) {
        if (!response && (response.error().isTransient() || response.error().isForeign() ||
                          response.error().status == 401))
            throw Stop{session.reportError(response.error())};
        return response.has_value();
    };
    if (!idInLink(requestRoutes, text).isEmpty())
        return true;
    if (const auto id = core::uuidFromText(text))
        return isFound(fetchRequest(session, *id));
    if (text.size() < minIdPartLength || !core::uuidsBeginningWith(text))
        return false;
    const auto requests = session.tryGet(contract::pathOf(contract::routes::requests),
                                         {{contract::query_names::idPrefix, text}});
    if (requests && !requests->value.isArray())
        stop(u"The response is not a list. A proxy or another service responded instead of the "
             u"server."_s,
             exit_codes::unavailable);
    if (!isFound(requests) || requests->value.toArray().isEmpty())
        return false;
    const client::InventoryApi inventory(session.api());
    if (const auto secret = session.tryCall(inventory.resolveName, text);
        isFound(secret) && secret->secretId)
        stop(terminalSafe(
            u"“%1” could refer to request %2 or to the secret “%3” (ID %4). Use the full ID."_s.arg(
                text, requests->value[0][u"id"].toString(), secret->secretName,
                core::toText(*secret->secretId))));
    return true;
}

/// Ends the command if `text` is the ID of a teammate's change, as the secret's history prints it.
void stopAtTeamChange(Session &session, const QString &text)
{
    // A shorter text is more likely to be the name of a secret.
    constexpr qsizetype printedIdLength = 8;
    if (text.size() < printedIdLength || !core::uuidsBeginningWith(text))
        return;
    // Ignore errors, because the text may still refer to a secret.
    const auto changes = session.tryCall(session.requests().changesById, text);
    if (!changes)
        return;
    // The list also has the other members of a set with this ID.
    auto matches = changes->items;
    std::erase_if(matches, [&](const api::FinishedChange &change) {
        return !core::toText(change.id).startsWith(text, Qt::CaseInsensitive);
    });
    if (matches.size() == 1)
        stop(terminalSafe(u"You can't open this request, but it's in the secret's history. To see "
                          u"it, run: sbctl secret history "_s +
                          matches.front().shownName()),
             exit_codes::notFound);
}

Command showCommand(const Command &ofSecret, const Command &ofRequest)
{
    return {.words = {u"show"_s},
            .positionals = {u"name-or-id"_s},
            .help = u"Show a secret or a request"_s,
            .examples = {u"sbctl show shop/db"_s, u"sbctl show d68d11b5"_s},
            .run = [ofSecret, ofRequest](Session &session, const Invocation &given) {
                session.requireLogin();
                const QString text = given.argument(u"name-or-id"_s).trimmed();
                Invocation named;
                const bool isRequest =
                    meansRequest(session, text) || visibleMemberOfSet(session, text);
                if (!isRequest)
                    stopAtTeamChange(session, text);
                named.positionals.insert(isRequest ? u"request"_s : u"secret"_s, text);
                return (isRequest ? ofRequest : ofSecret).run(session, named);
            }};
}

Command inboxCommand(const Command &list)
{
    std::vector<Option> options = list.options;
    std::erase_if(options, [](const Option &option) {
        return !QStringList{u"--search"_s, u"--type"_s, u"--limit"_s, u"--cursor"_s}.contains(
            option.name);
    });
    return {.words = {u"inbox"_s},
            .options = std::move(options),
            .help = u"Show the requests waiting for you"_s,
            .examples = {u"sbctl inbox"_s},
            .run = [run = list.run](Session &session, Invocation given) {
                given.options.insert(u"--inbox"_s, QStringList());
                return run(session, given);
            }};
}

/// Turns a command such as `request approve` into `approve`.
Command withoutGroupWord(Command command)
{
    command.examples.replaceInStrings(u"sbctl %1 "_s.arg(command.words.first()), u"sbctl "_s);
    command.words.removeFirst();
    return command;
}

Command askingForReason(Command reject)
{
    reject.run = [run = reject.run](Session &session, Invocation given) {
        if (!given.has(u"--reason"_s) && canAsk()) {
            session.confirmLogin();
            given.options.insert(
                u"--reason"_s,
                QStringList{askLine(u"Reason (shown to the requester):"_s).value_or(QString())});
        }
        return run(session, given);
    };
    return reject;
}

} // namespace

std::vector<Command> dailyCommands(const std::vector<Command> &all)
{
    return {secretsCommand(longForm(all, u"secret list"_s)),
            showCommand(longForm(all, u"secret show"_s), longForm(all, u"request show"_s)),
            inboxCommand(longForm(all, u"request list"_s)),
            withoutGroupWord(longForm(all, u"request approve"_s)),
            askingForReason(withoutGroupWord(longForm(all, u"request reject"_s)))};
}

} // namespace sb::cli
