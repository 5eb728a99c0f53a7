#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/core/object_commands.h"
#include "cli/core/value_text.h"
#include "cli/requests/comment_commands.h"
#include "cli/requests/decide_several.h"
#include "cli/requests/request_steps.h"
#include "cli/requests/request_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_text.h"
#include "shared/client/backoff.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

const QString requestWord = u"request"_s;

/// Returns the path for the request that the command names. Without a name, it is the caller's own
/// newest request.
QString requestPath(Session &session, const Invocation &given, const char *route)
{
    session.requireLogin();
    const auto id = lookUpRequest(session, given.argument(requestWord));
    return contract::pathOf(route, {id});
}

int listRequests(Session &session, const Invocation &given)
{
    session.requireLogin();
    client::Query filters;
    for (const auto &[option, name] :
         {std::pair(u"--status"_s, names::status), std::pair(u"--type"_s, names::type)}) {
        if (given.has(option))
            filters.emplace_back(name, given.value(option));
    }
    const bool isInbox = given.has(u"--inbox"_s);
    for (const auto &[option, name] : {std::pair(u"--running"_s, names::runningAccess),
                                       std::pair(u"--inbox"_s, names::mayDecide),
                                       std::pair(u"--to-review"_s, names::toReview)}) {
        if (given.has(option))
            filters.emplace_back(name, u"true"_s);
    }
    const QString path = contract::pathOf(routes::requests);
    client::Query query = pageQuery(given, filters);
    if (isInbox)
        query.emplace_back(names::withReviews, u"true"_s);
    auto page = session.tryGet(path, query);
    // The inbox of a server without emergencies is complete without reviews.
    if (isInbox && !page && client::isMissingFeature(page.error()))
        page = session.tryGet(path, pageQuery(given, filters));
    return showPage(session, session.orStop(std::move(page)),
                    isInbox ? inboxColumns() : requestListColumns(), requestForPeople);
}

int showOneRequest(Session &session, const Invocation &given)
{
    const auto path = requestPath(session, given, routes::request);
    const auto request = session.get(path);
    QJsonObject told = request.value.toObject();
    if (told.value("status"_L1).toString() == "pending"_L1) {
        // The server looks for enough approvers only when it explains a request.
        const auto explanation = session.tryGet(
            contract::pathOf(routes::requestExplain, {told.value("id"_L1).toString()}));
        // Without an explanation, the request still has its own warnings.
        if (explanation)
            told.insert(u"warnings"_s, explanation->value[u"warnings"]);
    }
    const int shown = showRequest(session, told);
    if (session.form() != OutputForm::Json && terminalWidth() &&
        told.value("comment_count"_L1).toInt() > 0) {
        print({});
        sayComments(session, told.value("id"_L1).toString());
    }
    const QJsonArray approvals = withVoters(told.value("approvals"_L1).toArray());
    if (session.form() == OutputForm::Json || approvals.isEmpty())
        return shown;
    if (terminalWidth())
        print({});
    return session.showList(approvals,
                            {{u"VOTE"_s, u"decision"_s, Shown::InPipes},
                             {u"VOTE"_s, u"decision_text|decision"_s, Shown::AtTerminal},
                             {u"BY"_s, u"approver_id"_s, Shown::InPipes},
                             {u"BY"_s, u"approver_text|approver_id"_s, Shown::AtTerminal},
                             {u"AT"_s, u"created_at"_s},
                             {u"COMMENT"_s, u"comment"_s}});
}

Command voting(api::Decision decision, const RequestStep &step)
{
    Command command = forSeveralRequests(takingStep(step));
    command.run = [=, voteOnOne = command.run](Session &session, const Invocation &given) {
        return namesSeveralRequests(given)
                   ? decideSeveral(session, given, decision, step.textIn(given))
                   : voteOnOne(session, given);
    };
    return command;
}

int explain(Session &session, const Invocation &given)
{
    const auto path = requestPath(session, given, routes::requestExplain);
    const auto explanation = session.get(path);
    return showExplanation(session, explanation.value);
}

/// Adds `7 → 8` to the event of a finished change, and the end of its time to a value that an agent
/// has read, for people.
QJsonArray withTexts(const Session &session, const QJsonArray &events)
{
    if (session.form() == OutputForm::Json)
        return events;
    // The first event is the submission.
    const bool hasVersions = api::hasReadableVersions(
        {.targetProviderType = events.at(0)[u"data"][u"target_provider_type"].toString()});
    QJsonArray told;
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
        told.append(object);
    }
    return told;
}

int timeline(Session &session, const Invocation &given)
{
    const auto path = requestPath(session, given, routes::requestTimeline);
    const auto events = fetchAll(session, path);
    return session.showList(withTexts(session, events),
                            {{u"AT"_s, u"at"_s},
                             {u"WHAT"_s, u"type"_s},
                             {u"STATUS"_s, u"status"_s},
                             {u"WHO"_s, u"actor_display"_s, Shown::InPipes},
                             {u"ACTOR"_s, u"actor"_s, Shown::InPipes},
                             {u"WHO"_s, u"actor_display|actor"_s, Shown::AtTerminal},
                             {u"VERSION"_s, u"version_text"_s, Shown::AtTerminal},
                             {u"REVEAL UNTIL"_s, u"until_text"_s, Shown::AtTerminal}});
}

bool isOver(const QString &status)
{
    return status != "pending"_L1 && status != "approved"_L1;
}

/// Prints the state of a watched request when it has changed.
class Progress
{
public:
    explicit Progress(const Session &session) : m_form(session.form()) {}

    void show(const QJsonValue &request)
    {
        if (m_form == OutputForm::Json)
            return;
        const bool isTerminal = terminalWidth().has_value();
        const QString text =
            isTerminal ? stateText(request) : harmless(request[u"status"].toString());
        if (isTerminal && m_last.isEmpty())
            print(u"Request "_s + requestTitle(request));
        if (text != m_last)
            print(text);
        m_last = text;
    }

    /// Prints the result. At a terminal, show() has done so.
    void end(Session &session, const QJsonValue &request) const
    {
        if (m_form == OutputForm::Json)
            (void)session.showObject(request, {});
        if (m_form == OutputForm::Table && terminalWidth()) {
            if (request[u"status"] == "executed"_L1 && request[u"type"] == "read"_L1)
                print(u"Next: sbctl reveal "_s + shortenedId(request[u"id"].toString()));
            return;
        }
        const QString why =
            request[u"failure_reason"].toString() + request[u"reject_reason"].toString();
        if (!why.isEmpty())
            printError(harmless(why));
        if (const QString note = request[u"note"].toString();
            request[u"status"] == "executed"_L1 && !note.isEmpty())
            printError(u"Check this: "_s + harmless(note));
    }

private:
    OutputForm m_form;
    QString m_last;
};

/// Polls until the request has ended. Once the server has answered, later outages are retried.
/// Before that, an outage ends the command, because the server's address may be wrong.
int watch(Session &session, const Invocation &given)
{
    const auto path = requestPath(session, given, routes::request);
    crypto::SystemRandom random;
    client::Backoff backoff(
        random, {.first = std::chrono::milliseconds(500), .most = std::chrono::seconds(15)});
    constexpr std::chrono::milliseconds lookInterval(700);
    Progress progress(session);
    for (bool hasAnswered = false;;) {
        const auto request = session.tryGet(path);
        if (!request && (!hasAnswered || !request.error().isTransient() ||
                         !request.error().refusedCertificate.isEmpty()))
            return session.complain(request.error());
        if (!request) {
            (void)client::pauseFor(backoff.next(request.error().error.retryAfterSeconds), {});
            continue;
        }
        hasAnswered = true;
        backoff.reset();
        progress.show(request->value);
        const QString status = request->value[u"status"].toString();
        if (isOver(status)) {
            progress.end(session, request->value);
            return status == "executed"_L1 ? exit_codes::done : exit_codes::refused;
        }
        (void)client::pauseFor(lookInterval, {});
    }
}

} // namespace

std::vector<Command> requestCommands()
{
    const auto onAnyRequest = [](const QString &word, int (*run)(Session &, const Invocation &),
                                 const QString &help) {
        return Command{.words = {requestWord, word},
                       .optionalPositionals = {requestWord},
                       .help = help + u"\n\nWithout a request, it is your own newest one."_s,
                       .examples = {u"sbctl request %1 d68d11b5"_s.arg(word)},
                       .run = run};
    };
    return {
        {.words = {requestWord, u"list"_s},
         .options =
             withPaging({{u"--inbox"_s, {}, u"Only requests that you can decide or review now"_s},
                         {u"--to-review"_s, {}, u"Only emergencies whose review is open"_s},
                         {u"--running"_s, {}, u"Only requests whose access runs now"_s},
                         {.name = u"--status"_s,
                          .valueName = u"STATUS"_s,
                          .help = u"Only requests with this status"_s,
                          .words = api::allWords<api::RequestStatus>()},
                         {u"--type"_s, u"patch|read"_s, u"Only requests of this type"_s}}),
         .help = u"List requests that you may see, newest first"_s,
         .examples = {u"sbctl request list --inbox"_s, u"sbctl request list --status pending"_s},
         .run = listRequests},
        onAnyRequest(u"show"_s, showOneRequest, u"Show a request and its votes"_s),
        voting(api::Decision::Approve,
               {.word = u"approve"_s,
                .help = u"Approve a request"_s,
                .example = u"d68d11b5"_s,
                .route = routes::requestApprove,
                .text = Option{u"--comment"_s, u"TEXT"_s, u"Comment that is kept with your vote"_s},
                .said = u"Approved."_s,
                .before = confirmOverwrite}),
        voting(
            api::Decision::Reject,
            {.word = u"reject"_s,
             .help =
                 u"Reject a request\n\nYou can also reject an approved request, until an agent has "
                 u"fetched a new value or the requester has revealed one. A running access ends with “sbctl request end-access”."_s,
             .example = u"d68d11b5 --reason \"use the staging database\""_s,
             .route = routes::requestReject,
             .text = Option{u"--reason"_s, u"TEXT"_s,
                            u"Reason, which the requester reads (required)"_s},
             .withoutText = u"Give the reason with --reason. The requester reads it."_s,
             .said = u"Rejected. The requester sees the reason."_s}),
        takingStep(
            {.word = u"cancel"_s,
             .help =
                 u"Withdraw your own request\n\nYou can also withdraw an approved request, until "
                 u"an agent has fetched a new value or you have revealed one."_s,
             .example = u"d68d11b5"_s,
             .route = routes::requestCancel,
             .said = u"Withdrawn."_s}),
        takingStep(
            {.word = u"end-access"_s,
             .help =
                 u"End a running access\n\nThe requester and approvers can end it. Values that "
                 u"are not revealed yet are deleted. Before the first reveal, reject or cancel the request instead."_s,
             .example = u"d68d11b5"_s,
             .route = routes::requestEndAccess,
             .said = u"Values that were not revealed are deleted."_s}),
        onAnyRequest(u"explain"_s, explain,
                     u"Show which policy applies to a request and who can approve it"_s),
        onAnyRequest(u"timeline"_s, timeline, u"Show what has happened to a request"_s),
        onAnyRequest(
            u"watch"_s, watch,
            u"Wait until a request has ended\n\nThe exit code is 0 only if the request was "
            u"executed."_s),
    };
}

} // namespace sb::cli
