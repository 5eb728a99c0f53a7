#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/listing.h"
#include "cli/core/object_commands.h"
#include "cli/core/parsed_object.h"
#include "cli/locks/order_view.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/commands/comment_commands.h"
#include "cli/requests/commands/request_steps.h"
#include "cli/requests/decide/decision_commands.h"
#include "cli/requests/decide/decision_view.h"
#include "cli/requests/view/inbox_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_scope.h"
#include "cli/requests/watch/request_watch.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/access_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <utility>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

const QString requestWord = u"request"_s;

/// Returns the ID of the request on the command line, or of the caller's most recent one.
QUuid namedRequestId(Session &session, const Invocation &given)
{
    session.requireLogin();
    return findRequest(session, given.argument(requestWord));
}

/// Continues a search until the page is full or the list ends, because each call only searches some
/// of the requests.
client::JsonResponse continueSearch(Session &session, const Invocation &given, client::Query query,
                                    client::JsonResponse page)
{
    const int limit = given.has(u"--limit"_s) ? given.value(u"--limit"_s).toInt() : 100;
    std::erase_if(query, [](const auto &each) {
        return each.first == names::limit || each.first == names::cursor;
    });
    QJsonArray rows = page.value.toArray();
    while (rows.size() < limit && !page.nextCursor.isEmpty()) {
        client::Query next = query;
        next.emplace_back(names::limit, QString::number(limit - rows.size()));
        next.emplace_back(names::cursor, page.nextCursor);
        page = session.get(contract::pathOf(routes::requests), next);
        for (const QJsonValue row : page.value.toArray())
            rows.append(row);
    }
    return {.value = rows, .nextCursor = page.nextCursor};
}

int listRequests(Session &session, const Invocation &given)
{
    session.requireLogin();
    client::Query filters = periodQuery(given);
    if (given.has(u"--secret"_s))
        filters.emplace_back(names::secretId,
                             lookUpId(session, secretRoutes, given.value(u"--secret"_s)));
    for (const auto &[option, name] :
         {std::pair(u"--status"_s, names::status), std::pair(u"--type"_s, names::type),
          std::pair(u"--search"_s, names::search)}) {
        if (given.has(option))
            filters.emplace_back(name, given.value(option));
    }
    const bool isInbox = given.has(u"--inbox"_s);
    for (const auto &[option, name] :
         {std::pair(u"--running"_s, names::runningAccess),
          std::pair(u"--inbox"_s, names::mayDecide), std::pair(u"--to-review"_s, names::toReview),
          std::pair(u"--decided"_s, names::decidedByMe),
          std::pair(u"--emergency"_s, names::mayUseEmergency)}) {
        if (given.has(option))
            filters.emplace_back(name, u"true"_s);
    }
    const QString path = contract::pathOf(routes::requests);
    client::Query query = pageQuery(given, filters);
    if (isInbox)
        query.emplace_back(names::withReviews, u"true"_s);
    const bool isForPerson = !isForPrograms(session);
    if (isForPerson)
        query.emplace_back(names::withSummary, u"true"_s);
    // A list for one secret shows what each set does to that secret.
    const bool foldsSets = isForPerson && (isInbox || !given.has(u"--secret"_s));
    if (foldsSets)
        query.emplace_back(names::foldSets, u"true"_s);
    auto page = session.tryGet(path, query);
    if (page && given.has(u"--search"_s))
        page = continueSearch(session, given, query, std::move(*page));
    const client::JsonResponse found = session.orStop(std::move(page));
    if (isInbox && !isForPerson && session.form() != OutputForm::Json)
        noteDeletesAndRestores(found.value.toArray());
    if (!isForPerson || (!isInbox && found.value.toArray().isEmpty()))
        return showPage(session, found, requestListColumns());
    if (isInbox)
        return showInbox(session, found, filters.size() > 1 || given.has(u"--cursor"_s));
    printRequests(session, found.value.toArray(), foldsSets);
    printHowToContinue(found);
    return exit_codes::done;
}

/// Adds the explanation's warnings to the request, because the server only checks for enough
/// approvers when it explains a request.
void useWarningsOf(const api::Explanation &explanation, api::AccessRequest &request)
{
    for (const QString &code : explanation.warnings) {
        if (request.warnings.contains(code))
            continue;
        QString text = model::warningText(code, request.quorum.value_or(api::Quorum()).warning);
        // Escape braces, because a single brace starts a placeholder in warning texts.
        text.replace(u'{', "{{"_L1);
        api::addWarning(request, {.code = code, .level = model::warningLevel(code), .text = text});
        request.source[u"warnings"] = QJsonArray::fromStringList(request.warnings);
        request.source[u"warning_levels"] = QJsonArray::fromStringList(request.warningLevels);
        request.source[u"warning_texts"] = QJsonArray::fromStringList(request.warningTexts);
    }
}

void printCorrection(const api::Correction &correction)
{
    if (!correction.changes.isEmpty())
        print(u"\nChanges from the earlier request"_s);
    for (const QString &change : correction.changes)
        print(markedRows(u"  "_s + terminalSafe(api::withLocalTimes(change)), terminalWidth())
                  .join(u'\n'));
    if (!correction.comments.empty())
        print(u"\nComments on the earlier request"_s);
    for (const api::Comment &comment : correction.comments)
        printComment(comment);
}

/// Prints the comments and earlier rejections that a decision about the set would show. That leaves
/// out reads that the caller can't decide, so those get each colleague's latest comment.
void printSetComments(const Session &session, const VisibleSet &set,
                      const api::AccessRequest &shown)
{
    const bool isReview = shown.isToReview() && set.state.counts.pending == 0;
    Concerns comments =
        session
            .orStop(session.tryCall(
                session.requests().previewDecision,
                {.action = isReview ? api::DecisionAction::Review : api::DecisionAction::Approve,
                 .requestIds = {core::toText(shown.id)}}))
            .concerns;
    std::erase_if(comments, [](const auto &each) { return each.kind != "comment"_L1; });
    // The shown request's own comments follow its fields.
    QStringList coveredIds{core::toText(shown.id)};
    for (const api::DecisionConcern &comment : comments)
        coveredIds += comment.requestIds;
    if (!comments.empty())
        print(concernRows(comments, terminalWidth()).join(u'\n') + u'\n');
    for (const api::AccessRequest &member : set.members) {
        if (member.colleagueComments.empty() || coveredIds.contains(core::toText(member.id)))
            continue;
        printConfirmation({u"Comments on %1"_s.arg(terminalSafe(member.shownName()))}, true);
        std::ranges::for_each(member.colleagueComments, printComment);
        print({});
    }
}

int showOneRequest(Session &session, const Invocation &given)
{
    session.requireLogin();
    const auto member = isForPrograms(session)
                            ? std::nullopt
                            : visibleMemberOfSet(session, given.argument(requestWord));
    api::AccessRequest request =
        session.orStop(fetchRequest(session, member ? member->id : namedRequestId(session, given)));
    // At a terminal, if a set member was corrected, show the correction instead. Scripts get the
    // request that they asked for, which includes the correction's ID.
    if (request.set && request.correctedById && !isForPrograms(session))
        request = session.orStop(fetchRequest(session, currentMemberId(session, request.id)));
    const QUuid id = request.id;
    if (request.isPending()) {
        // Ignore errors. Without an explanation, we still show the request's own warnings.
        if (const auto explanation = session.tryCall(session.requests().explain, id))
            useWarningsOf(*explanation, request);
    }
    if (request.set && !isForPrograms(session)) {
        const VisibleSet set = session.orStop(fetchSet(session, request));
        printSet(set);
        printSetComments(session, set, request);
    }
    (void)showRequest(session, request);
    if (!isForPrograms(session) && request.commentCount > 0) {
        print({});
        printComments(session, core::toText(id));
    }
    if (!isForPrograms(session) && request.correction)
        printCorrection(*request.correction);
    showVotes(session, request);
    showOrder(session, request);
    return showExecution(session, request);
}

int explain(Session &session, const Invocation &given)
{
    QUuid id = namedRequestId(session, given);
    if (!isForPrograms(session))
        id = unapprovedMemberId(session, id);
    const int shown =
        showExplanation(session, session.get(contract::pathOf(routes::requestExplain, id)).value);
    noteSingleMember(session, id);
    return shown;
}

/// Adds human-readable details to events: the versions (`7 → 8`) for a finished change, and the
/// expiration time for a value that an agent read.
QJsonArray withTexts(const Session &session, const QJsonArray &events)
{
    if (session.form() == OutputForm::Json)
        return events;
    // The first event is the submission.
    const bool hasVersions =
        api::factsOf(events.at(0)[u"data"][u"target_provider_type"].toString()).hasReadableVersions;
    QJsonArray annotated;
    for (const QJsonValue &event : events) {
        QJsonObject object = event.toObject();
        const QString before = event[u"data"][u"version_before"].toString();
        const QString after = event[u"data"][u"version_after"].toString();
        if (hasVersions && !after.isEmpty())
            object.insert(u"version_text"_s, before.isEmpty() ? after : before + u" → "_s + after);
        const auto at = core::timestampFromText(event[u"at"].toString());
        const qint64 kept = event[u"data"][u"ttl_seconds"].toInteger();
        if (at && kept > 0 && event[u"actor"].toString().startsWith("agent:"_L1))
            object.insert(u"until_text"_s, localTime(at->plusSeconds(kept)));
        annotated.append(object);
    }
    return annotated;
}

/// Returns the events that have a sentence.
QJsonArray eventsWithSentences(const QJsonArray &events)
{
    QJsonArray rows;
    QString until;
    for (const QJsonValue &event : events) {
        until = event[u"until_text"].toString(until);
        const QString text = event[u"text"].toString();
        if (text.isEmpty())
            continue;
        const QString quote = event[u"quote"].toString();
        QJsonObject line = event.toObject();
        line.insert(u"detail"_s, quote.isEmpty() ? text : u"%1 “%2”"_s.arg(text, quote));
        line.insert(u"until_text"_s, std::exchange(until, {}));
        rows.append(line);
    }
    return rows;
}

int timeline(Session &session, const Invocation &given)
{
    const QUuid id = namedRequestId(session, given);
    const QJsonArray events =
        withTexts(session, fetchAll(session, contract::pathOf(routes::requestTimeline, id)));
    noteSingleMember(session, id);
    const Column version{u"VERSION"_s, u"version_text"_s, Shown::AtTerminal};
    const Column until{u"REVEAL UNTIL"_s, u"until_text"_s, Shown::AtTerminal};
    if (const QJsonArray rows = eventsWithSentences(events);
        !rows.isEmpty() && !isForPrograms(session))
        return session.showList(rows,
                                {{u"AT"_s, u"at"_s}, {u"WHAT"_s, u"detail"_s}, version, until});
    return session.showList(events, {{u"AT"_s, u"at"_s},
                                     {u"WHAT"_s, u"type"_s},
                                     {u"STATUS"_s, u"status"_s},
                                     {u"WHO"_s, u"actor_display"_s, Shown::InPipes},
                                     {u"ACTOR"_s, u"actor"_s, Shown::InPipes},
                                     {u"WHO"_s, u"actor_display|actor"_s, Shown::AtTerminal},
                                     version,
                                     until});
}

int watch(Session &session, const Invocation &given)
{
    // In a script, the ID may be missing because its request was refused. An earlier request would
    // then be reported as a success.
    if (!given.positionals.contains(requestWord) && !canAsk())
        stop(
            u"Specify a request ID. To submit a change and wait for it in one step, use --wait."_s);
    return watchRequest(session, namedRequestId(session, given));
}

int showEndedAccess(Session &session, const QJsonValue &response, const QString &message)
{
    const auto request = parsed<api::AccessRequest>(response.toObject());
    if (const auto remains = api::findWarning(request, u"access_remains")) {
        if (isForPrograms(session))
            (void)showRequest(session, request);
        stop(terminalSafe(*remains), exit_codes::forbidden);
    }
    if (request.set && !isForPrograms(session)) {
        print(u"Access has ended for all %1 secrets in this set."_s.arg(request.set->size));
        print(message);
        return exit_codes::done;
    }
    const bool hasUsers = !response[u"database_users"].toArray().isEmpty();
    return showDecided(session, response,
                       hasUsers ? u"Its database users are being removed."_s : message);
}

int confirmRemoval(Session &session, const Invocation &given)
{
    const QString reason = given.value(u"--reason"_s);
    if (reason.trimmed().isEmpty())
        stop(u"Use --reason to say how you know that the user is gone."_s);
    QStringList usernames = given.options.value(u"--username"_s);
    const bool confirmsAll = given.has(u"--all"_s);
    if (confirmsAll && !usernames.isEmpty())
        stop(u"Use either --username or --all."_s);
    const QUuid id = namedRequestId(session, given);
    if (usernames.isEmpty() && !confirmsAll) {
        const api::AccessRequest request = session.orStop(fetchRequest(session, id));
        usernames = api::usersToConfirm(request);
        // Don't send an empty list if there are several users. The server would take it to mean all
        // of them, including any that become eligible a moment later.
        if (usernames.isEmpty() &&
            std::ranges::count_if(request.databaseUsers, [](const api::DatabaseUser &user) {
                return !user.removedAt;
            }) > 1)
            stop(
                u"This request has several database users. Use --username for each one that is gone, or --all."_s);
        if (usernames.size() > 1)
            stop(terminalSafe(
                u"This request has %1 users to confirm: %2. Use --username for each one that is gone, or --all."_s
                    .arg(QString::number(usernames.size()), usernames.join(u", "_s))));
    }
    const QString key = client::makeIdempotencyKey();
    const auto confirmed =
        session.orStop(session.waitWithRetry<api::AccessRequest>([&](QObject *context, auto done) {
            session.requests().confirmRemoval(id, usernames, reason, key, context, done);
        }));
    return showDecided(session, confirmed.source, u"Removal confirmed."_s);
}

Command confirmRemovalCommand()
{
    return {.words = {requestWord, u"confirm-removal"_s},
            .positionals = {requestWord},
            .options = {{u"--reason"_s, u"TEXT"_s,
                         u"How you know that the user is gone, for the audit trail (required)"_s},
                        {.name = u"--username"_s,
                         .valueName = u"NAME"_s,
                         .help = u"The database user to confirm, if there are several"_s,
                         .isRepeatable = true},
                        {u"--all"_s, {}, u"Confirm every user whose removal has been tried"_s}},
            .help = u"Confirm that a temporary database user is gone\n\nUse this if Vault can't "
                    u"confirm the removal. It doesn't drop the user, "
                    u"so check the database first. You need the permission agent.mint, and "
                    u"request.read_all unless you can already see the request. An "
                    u"agent must have tried to remove the user. "
                    u"If Vault still knows the lease, the server keeps trying to revoke it."_s,
            .examples = {u"sbctl request confirm-removal d68d11b5 --reason \"Dropped by hand\""_s},
            .run = confirmRemoval};
}

Command requestListCommand()
{
    return {
        .words = {requestWord, u"list"_s},
        .options = withPaging(
            {{u"--inbox"_s, {}, u"Only requests you can vote on or review now"_s},
             {u"--to-review"_s, {}, u"Only emergency approvals awaiting review"_s},
             {u"--decided"_s, {}, u"Only requests you voted on, most recent vote first"_s},
             {u"--emergency"_s, {}, u"Only requests that you can approve in an emergency"_s},
             {u"--search"_s, u"WORDS"_s,
              u"Only requests with these words in their secret, keys, reason, requester or database users"_s},
             {u"--running"_s, {}, u"Only requests with active timed access"_s},
             {.name = u"--status"_s,
              .valueName = u"STATUS"_s,
              .help = u"Only requests with this status"_s,
              .words = api::allNames<api::RequestStatus>()},
             {u"--type"_s, u"patch|read"_s, u"Only requests of this type"_s},
             {u"--secret"_s, u"SECRET"_s, u"Only requests for this secret"_s},
             {u"--since"_s, u"TIME"_s,
              u"Only requests since this time, such as 7d or 2026-03-31"_s},
             {u"--until"_s, u"TIME"_s, u"Only requests before this time"_s}}),
        .help = u"List the requests you have access to, newest first"_s,
        .examples = {u"sbctl request list --inbox"_s, u"sbctl request list --status pending"_s,
                     u"sbctl request list --secret shop/db --type read --since 7d"_s},
        .run = listRequests};
}

} // namespace

std::vector<Command> requestCommands()
{
    const auto onAnyRequest = [](const QString &word, int (*run)(Session &, const Invocation &),
                                 const QString &help) {
        return Command{.words = {requestWord, word},
                       .optionalPositionals = {requestWord},
                       .help = help + u"\n\nDefaults to your most recent request."_s,
                       .examples = {u"sbctl request %1 d68d11b5"_s.arg(word)},
                       .run = run};
    };
    std::vector<Command> all{requestListCommand(), onAnyRequest(u"show"_s, showOneRequest,
                                                                u"Show a request and its votes"_s)};
    all.append_range(votingCommands());
    all.insert(
        all.end(),
        {takingStep({.word = u"end-access"_s,
                     .help =
                         u"End active timed access\n\nThe requester or an approver can end it. "
                         u"Any values that have not been revealed are deleted, and temporary "
                         u"database users are removed. If nothing has "
                         u"been revealed yet, reject or withdraw the request instead.\n\n"
                         u"If the request is in a set, this ends access to all of its secrets. If "
                         u"you can only end some of them, sbctl ends those and exits with 4."_s,
                     .example = u"d68d11b5"_s,
                     .route = routes::requestEndAccess,
                     .successMessage = u"Any unrevealed values were deleted."_s,
                     .show = showEndedAccess}),
         confirmRemovalCommand(),
         onAnyRequest(u"explain"_s, explain,
                      u"Show which policy applies to a request and who can approve it"_s),
         onAnyRequest(u"timeline"_s, timeline,
                      u"Show a request's timeline\n\nIn a terminal, events are shown as sentences. "
                      u"Piped and JSON output also include the technical steps."_s),
         onAnyRequest(
             u"watch"_s, watch,
             u"Wait for a request to finish\n\nThe exit code is 0 only if the request was "
             u"executed. If the request is in a set, sbctl waits for the whole set, and "
             u"the exit code is 0 only if all of its requests were executed. A script must specify the request."_s)});
    return all;
}

} // namespace sb::cli
