#include "cli/core/command_groups.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "shared/api/user_session.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString allOthers = u"--others"_s;
const QString ofUser = u"--user"_s;
const QString sessionName = u"session"_s;
const ObjectRoutes sessionRoutes{.all = routes::userSessions,
                                 .one = routes::userSession,
                                 .noun = sessionName,
                                 .nameMember = {},
                                 .description = {u"program"_s, u"host"_s}};

/// Returns the ID of the named user, or the caller's if `name` is empty.
QString userNamed(Session &session, const QString &name)
{
    return lookUpUser(session, name.isEmpty() ? u"me"_s : name);
}

int endOtherSessions(Session &session, const QString &user)
{
    const auto ended = session.send("DELETE"_ba, contract::pathOf(routes::userSessions, {user}));
    const auto count = ended.document->root().member(u"ended");
    const std::int64_t sessions = count ? count->toInteger() : 0;
    return reportChange(
        session, sessions == 1 ? u"Ended 1 session."_s : u"Ended %1 sessions."_s.arg(sessions), {},
        u"ended"_s);
}

int endSessions(Session &session, const Invocation &given)
{
    const QString wanted = given.argument(sessionName);
    if (wanted.isEmpty() != given.has(allOthers))
        stop(u"Specify either a session or --others. To list your sessions: sbctl session list"_s);
    session.requireLogin();
    const auto user = userNamed(session, given.value(ofUser));
    if (wanted.isEmpty())
        return endOtherSessions(session, user);
    const auto id =
        lookUpIdIn(session, contract::pathOf(routes::userSessions, {user}), sessionRoutes, wanted);
    session.send("DELETE"_ba, contract::pathOf(routes::userSession, {user, id}));
    return reportChange(session, u"Ended session “%1”."_s.arg(wanted), id, u"ended"_s);
}

} // namespace

std::vector<Command> userSessionCommands()
{
    return {
        listing({.word = sessionName},
                u"List your active sessions\n\nWith the user.edit permission, you can also list "
                u"another user's sessions."_s,
                listColumnsOf<api::UserSession>({u"id", u"program", u"host", u"address", u"method",
                                                 u"created_at", u"last_used_at", u"is_current"}),
                {.filters = {{.option = {u"user"_s},
                              .route = routes::userSessions,
                              .find = lookUpUser,
                              .usual = u"me"_s}},
                 .examples = {QString(), u"ada@example.org"_s}}),
        {.words = {sessionName, u"end"_s},
         .optionalPositionals = {sessionName},
         .options = {{allOthers, {}, u"End all sessions except the current sbctl session"_s},
                     {ofUser, u"USER"_s, u"User whose sessions to end (default: you)"_s}},
         .help = u"End a session immediately\n\nAny program using the session will have to log in "
                 u"again. API tokens remain valid."_s,
         .examples = {u"sbctl session end 9b2d3c1e"_s, u"sbctl session end --others"_s,
                      u"sbctl session end --others --user ada@example.org"_s},
         .run = endSessions},
    };
}

} // namespace sb::cli
