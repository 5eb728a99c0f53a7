#include "cli/requests/comment_commands.h"

#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/requests/request_steps.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/person_text.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

std::vector<Column> commentColumns()
{
    return {{u"ID"_s, u"id"_s},
            {u"BY"_s, u"author_email"_s},
            {u"AT"_s, u"created_at"_s},
            {u"TEXT"_s, u"text"_s}};
}

int showComment(Session &session, const QJsonValue &comment, const QString &message)
{
    const int shown = reportCreation(session, message, comment,
                                     {{u"id"_s, u"id"_s}, {u"created"_s, u"created_at"_s}});
    if (comment[u"nobody_is_told"].toBool())
        printNote(
            u"Nobody gets a message about this comment, because the workflow has no channel for it. Tell the other side yourself."_s);
    return shown;
}

int listComments(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString id = lookUpAskingRequest(session, given.argument(u"request"_s));
    if (isForPrograms(session))
        return session.showList(session.get(contract::pathOf(routes::requestComments, {id})).value,
                                commentColumns());
    if (!printComments(session, id))
        print(u"This request has no comments."_s);
    return exit_codes::done;
}

/// Returns the ID that begins with `text`.
QString commentOrVote(Session &session, const QString &requestId, const QString &text)
{
    QStringList found;
    for (const QJsonValue &list :
         {session.get(contract::pathOf(routes::requestComments, {requestId})).value,
          lookUp(session, requestRoutes, requestId).object.value(u"approvals")}) {
        for (const QJsonValue &one : list.toArray()) {
            if (!text.isEmpty() && one[u"id"].toString().startsWith(text, Qt::CaseInsensitive))
                found.append(one[u"id"].toString());
        }
    }
    if (found.isEmpty())
        stop(terminalSafe(u"The request has no comment or vote with the ID “%1”."_s.arg(text)),
             exit_codes::notFound);
    if (found.size() > 1)
        stop(terminalSafe(u"Several IDs begin with “%1”. Type more characters."_s.arg(text)));
    return found.first();
}

int redact(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString id = lookUpId(session, requestRoutes, given.argument(u"request"_s));
    const bool isComment = given.has(u"--comment"_s);
    const QString part = given.value(u"--part"_s);
    if (isComment && !part.isEmpty())
        stop(u"Use either --comment or --part."_s);
    codec::JsonWriter json;
    json.beginObject();
    if (isComment)
        json.field(u"comment_id", commentOrVote(session, id, given.value(u"--comment"_s)));
    if (!part.isEmpty())
        json.field(u"part", part);
    session.send("POST"_ba, contract::pathOf(routes::requestRedact, {id}), json.endObject().take(),
                 client::makeIdempotencyKey());
    return reportChange(session,
                        u"Removed the %1. People may have read it, and backups keep it."_s.arg(
                            isComment        ? u"comment"_s
                            : part.isEmpty() ? u"reason"_s
                                             : u"text"_s),
                        id, u"redacted"_s);
}

} // namespace

void printComment(const api::Comment &comment)
{
    print(terminalSafe(u"%1, %2:"_s.arg(core::personText(comment.authorName, comment.authorEmail),
                                        localTime(comment.createdAt))));
    // The mark keeps a line of the text from passing for another person's comment.
    for (const QString &line : comment.text.split(u'\n'))
        print(u"  | "_s + terminalSafe(line));
}

bool printComments(Session &session, const QString &requestId)
{
    const auto comments = session.call(session.requests().comments, QUuid(requestId));
    for (const api::Comment &comment : comments.items)
        printComment(comment);
    return !comments.items.empty();
}

std::vector<Command> commentCommands()
{
    return {
        takingStep(
            {.word = u"comment"_s,
             .help =
                 u"Ask or answer about a request, without a vote\n\nEverybody who may see the request can read the comment. A colleague who is asked for a value and has commented reads all later comments of the requester. Do not put a value into it."_s,
             .example = u"d68d11b5 --text \"Does the shop know?\""_s,
             .route = routes::requestComments,
             .text = Option{u"--text"_s, u"TEXT"_s, u"Your question or answer (required)"_s},
             .withoutText = u"Give the comment with --text."_s,
             .successMessage = u"Commented. This is no vote."_s,
             .show = showComment,
             .find = lookUpAskingRequest}),
        {.words = {u"request"_s, u"comments"_s},
         .positionals = {u"request"_s},
         .help = u"Show the comments on a request"_s,
         .examples = {u"sbctl request comments d68d11b5"_s},
         .run = listComments},
        {.words = {u"request"_s, u"redact"_s},
         .positionals = {u"request"_s},
         .options = {{u"--comment"_s, u"ID"_s,
                      u"Remove the text of this comment or vote instead"_s},
                     {.name = u"--part"_s,
                      .valueName = u"PART"_s,
                      .help = u"Remove this text instead"_s,
                      .words = {u"notes"_s, u"rejection"_s, u"emergency"_s, u"review"_s}}},
         .help =
             u"Remove the reason of a request, such as one that contains a secret\n\nIt cannot be restored. On your own request, you can only remove your own texts. With -o json, “sbctl request comments” has the IDs of comments, and “sbctl request show” those of votes."_s,
         .examples = {u"sbctl request redact d68d11b5"_s,
                      u"sbctl request redact d68d11b5 --comment 7c9e6679"_s},
         .run = redact}};
}

} // namespace sb::cli
