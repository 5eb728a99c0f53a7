#include "cli/comment_commands.h"

#include "cli/command_groups.h"
#include "cli/local_time.h"
#include "cli/object_commands.h"
#include "cli/old_server.h"
#include "cli/report.h"
#include "cli/terminal_text.h"
#include "shared/client/request_api.h"
#include "shared/contract/routes.h"
#include "shared/core/person_text.h"

#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString tooOldForComments = u"This server is too old for comments."_s;

std::vector<Column> commentColumns()
{
    return {{u"ID"_s, u"id"_s},
            {u"BY"_s, u"author_email"_s},
            {u"AT"_s, u"created_at"_s},
            {u"TEXT"_s, u"text"_s}};
}

int showComment(Session &session, const QJsonValue &comment, const QString &said)
{
    return reportCreation(session, said, comment,
                          {{u"id"_s, u"id"_s}, {u"created"_s, u"created_at"_s}});
}

int listComments(Session &session, const Invocation &given)
{
    session.requireLogin();
    const NamedObject request = lookUp(session, requestRoutes, given.argument(u"request"_s));
    requireNewRequest(request.object, tooOldForComments);
    const QString id = request.id();
    if (session.form() == OutputForm::Json || !terminalWidth())
        return session.showList(session.get(contract::pathOf(routes::requestComments, {id})).value,
                                commentColumns());
    if (!sayComments(session, id))
        print(u"This request has no comments."_s);
    return exit_codes::done;
}

} // namespace

bool sayComments(Session &session, const QString &requestId)
{
    const auto comments =
        session.call(client::RequestApi(session.api()).comments, QUuid(requestId));
    for (const api::Comment &comment : comments.items) {
        print(harmless(u"%1, %2:"_s.arg(core::personText(comment.authorName, comment.authorEmail),
                                        localTime(comment.createdAt))));
        // The mark keeps a line of the text from passing for another person's comment.
        for (const QString &line : comment.text.split(u'\n'))
            print(u"  | "_s + harmless(line));
    }
    return !comments.items.empty();
}

std::vector<Command> commentCommands()
{
    return {
        takingStep(
            {.word = u"comment"_s,
             .help =
                 u"Ask or answer about a request, without a vote\n\nEverybody who may see the request can read the comment. Do not put a value into it."_s,
             .example = u"d68d11b5 --text \"Does the shop know?\""_s,
             .route = routes::requestComments,
             .text = Option{u"--text"_s, u"TEXT"_s, u"Your question or answer (required)"_s},
             .withoutText = u"Give the comment with --text."_s,
             .tooOld = tooOldForComments,
             .said = u"Commented. This is no vote."_s,
             .show = showComment}),
        {.words = {u"request"_s, u"comments"_s},
         .positionals = {u"request"_s},
         .help = u"Show the comments on a request"_s,
         .examples = {u"sbctl request comments d68d11b5"_s},
         .run = listComments}};
}

} // namespace sb::cli
