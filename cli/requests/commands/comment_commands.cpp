#include "cli/requests/commands/comment_commands.h"

#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/commands/request_steps.h"
#include "cli/requests/view/set_scope.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"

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
        printNote(u"No one will be notified about this comment because the workflow has no channel "
                  u"for comments. Contact the people involved directly."_s);
    noteSingleMember(session, QUuid(comment[u"request_id"].toString()));
    return shown;
}

QString requestToCommentOn(Session &session, const QString &text)
{
    return core::toText(currentMemberId(session, QUuid(lookUpAskingRequest(session, text))));
}

int listComments(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString id = lookUpAskingRequest(session, given.argument(u"request"_s));
    if (isForPrograms(session))
        (void)session.showList(session.get(contract::pathOf(routes::requestComments, {id})).value,
                               commentColumns());
    else if (!printComments(session, id))
        print(u"This request has no comments."_s);
    // Ignore errors. Someone who was only asked for a value can't fetch the request, but a request
    // that asks for values is never in a set anyway.
    if (const auto request = fetchRequest(session, QUuid(id)))
        noteOtherMembers(session, *request, u"These other requests in the set have comments:"_s,
                         [](const api::AccessRequest &member) { return member.commentCount > 0; });
    return exit_codes::done;
}

/// Returns the ID of the comment or vote whose ID starts with `text`.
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
        stop(terminalSafe(u"Multiple IDs start with “%1”. Enter more characters."_s.arg(text)));
    return found.first();
}

/// Points out the set's other members that weren't redacted. The server already redacts identical
/// copies of a reason or emergency reason within a set.
void noteUnredactedMembers(const Session &session, const QUuid &id, const QString &part)
{
    const auto request = fetchRequest(session, id);
    if (!request || part == "emergency"_L1)
        return;
    if (!part.isEmpty())
        return noteSingleMember(*request);
    noteOtherMembers(session, *request,
                     u"These requests in the set have a different reason, which was not removed:"_s,
                     [&](const api::AccessRequest &member) {
                         return !member.justification.isEmpty() &&
                                member.justification != request->justification;
                     });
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
    const int shown = reportChange(
        session,
        u"Removed the %1. People may have already read it, and it remains in backups."_s.arg(
            isComment        ? u"comment"_s
            : part.isEmpty() ? u"reason"_s
                             : u"text"_s),
        id, u"redacted"_s);
    if (!isComment)
        noteUnredactedMembers(session, QUuid(id), part);
    return shown;
}

} // namespace

void printComment(const api::Comment &comment)
{
    print(terminalSafe(u"%1, %2:"_s.arg(core::personText(comment.authorName, comment.authorEmail),
                                        localTime(comment.createdAt))));
    // Prefix each line, so that the text can't imitate another person's comment.
    for (const QString &line : comment.text.split(u'\n'))
        print(markedRows(u"  | "_s + terminalSafe(line), terminalWidth()).join(u'\n'));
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
                 u"Comment on a request without voting\n\nComments are visible to anyone who can "
                 u"see the request. If a colleague who was asked for a value adds a comment, they "
                 u"can read all of the requester's later comments. Don't include secrets.\n\nIn a set, each comment is on one request, and the set's ID means its first request. To find the ID for another secret, run “sbctl show ID”."_s,
             .example = u"d68d11b5 --text \"Does the shop know?\""_s,
             .route = routes::requestComments,
             .text = Option{u"--text"_s, u"TEXT"_s, u"Your question or answer (required)"_s},
             .withoutText = u"Specify the comment with --text."_s,
             .successMessage = u"Comment added. A comment does not count as a vote."_s,
             .show = showComment,
             .find = requestToCommentOn}),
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
                      .help = u"Remove this part of the request instead"_s,
                      .words = {u"notes"_s, u"rejection"_s, u"emergency"_s, u"review"_s}}},
         .help = u"Remove a request's reason, for example if it contains a secret\n\nThis can't be "
                 u"undone. On your own request, you can only remove text that you wrote. To find "
                 u"IDs, use -o json with “sbctl request comments” for comments or “sbctl request "
                 u"show” for votes."_s,
         .examples = {u"sbctl request redact d68d11b5"_s,
                      u"sbctl request redact d68d11b5 --comment 7c9e6679"_s},
         .run = redact}};
}

} // namespace sb::cli
