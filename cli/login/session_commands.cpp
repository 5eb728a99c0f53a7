#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/remembered_server.h"
#include "cli/core/report.h"
#include "cli/login/browser_login_command.h"
#include "cli/login/second_factor_commands.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"

#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::LoginSession;
using client::ResponseCallback;
using core::SecretBytes;
namespace routes = contract::routes;

namespace {

/// Ends the command if sbctl is using SB_TOKEN_FILE or a pipeline login. The stored login isn't
/// used in those cases.
void refuseTokenFile(const Session &session)
{
    if (session.hasTokenFile())
        stop(u"SB_TOKEN_FILE is set, so sbctl is using that API token. Unset it to log in, log out "
             u"or change your password."_s);
    if (session.isPipeline())
        stop(u"SB_SERVICE_ACCOUNT is set, so sbctl logs in automatically for each command. Unset "
             u"it to log in, log out or change your password."_s);
}

/// Ends the session that a new login replaces. It would otherwise stay open, even though nobody can
/// use it anymore.
void endEarlierLogin(Session &session, SecretBytes token)
{
    session.api().setToken(std::move(token));
    // Ignore errors, because the session may have ended long ago.
    (void)client::await<void>([&](QObject *context, ResponseCallback<void> callback) {
        session.api().logout(context, std::move(callback));
    });
}

void printAccountWarnings(const QJsonValue &me)
{
    for (const QJsonValue &warning : me[u"warnings"].toArray())
        printError(terminalSafe(warning.toString()));
}

int keepLogin(Session &session, const Invocation &given, const LoginSession &opened)
{
    auto earlier = session.tokens().load();
    orStop(session.tokens().save(opened.token), exit_codes::refused);
    // End the previous session, except for a script's login, because scripts that run at the same
    // time must not log each other out.
    if (earlier && !earlier->isEmpty() && !given.has(passwordFromStdin))
        endEarlierLogin(session, std::move(*earlier));
    if (hasPersonAtTerminal())
        rememberServer(session.server());
    const QString end = QString::fromLatin1(core::toTextTs(opened.expiresAt));
    if (session.form() == OutputForm::Json)
        return session.showObject(
            QJsonObject{{u"email"_s, opened.email}, {u"session_expires_at"_s, end}}, {});
    const bool isTerminal = terminalWidth().has_value();
    // Scripts read the piped wording.
    print(isTerminal ? u"Logged in as %1 until %2."_s.arg(terminalSafe(opened.email),
                                                          localTime(opened.expiresAt))
                     : u"logged in as %1 until %2"_s.arg(terminalSafe(opened.email), end));
    // Point out a required password change or second factor, because the server rejects most
    // commands until that is done.
    session.requireLogin();
    const auto me = session.tryGet(contract::pathOf(routes::me));
    if (me && me->value[u"must_change_password"].toBool())
        printError(u"Your password is temporary. To change it now, run: sbctl passwd"_s);
    else if (me && me->value[u"must_set_up_second_factor"].toBool())
        printError(u"This server requires a second factor. To set one up now, run: sbctl "
                   u"second-factor enable"_s);
    if (me)
        printAccountWarnings(me->value);
    return exit_codes::done;
}

struct TypedLogin
{
    SecretBytes password = {};
    /// Empty until the server asks for it.
    SecretBytes code = {};
};

TypedLogin askLogin(const Invocation &given, const QString &email)
{
    if (!given.has(passwordFromStdin))
        return {.password = orStop(promptSecret(u"Password for %1"_s.arg(terminalSafe(email)),
                                                passwordFromStdin))};
    auto lines = orStop(readOneOrTwoLinesFromStdin());
    TypedLogin typed{.password = std::move(lines.front())};
    if (lines.size() > 1)
        typed.code = std::move(lines.back());
    return typed;
}

client::ApiResult<LoginSession> logInWith(Session &session, const QString &email,
                                          const TypedLogin &typed)
{
    return session.wait<LoginSession>(
        [&](QObject *context, ResponseCallback<LoginSession> callback) {
            session.api().login(email, typed.password, typed.code, context, std::move(callback));
        });
}

int login(Session &session, const Invocation &given)
{
    refuseTokenFile(session);
    // Check this first, so that the user doesn't type a password and open a session that can't be
    // stored.
    orStop(session.tokens().prepareDirectory(), exit_codes::refused);
    if (given.has(u"--sso"_s) || given.has(u"--no-browser"_s))
        return keepLogin(session, given, logInWithBrowser(session, given));
    const QString email = given.argument(u"email"_s);
    if (email.isEmpty())
        stop(u"Specify your email address, or log in with your company's identity provider: sbctl "
             u"login --sso"_s);
    auto typed = askLogin(given, email);
    const bool hasCode = !typed.code.isEmpty();
    auto opened = logInWith(session, email, typed);
    // Allow a few attempts, because a code can expire while it's being typed.
    constexpr int maxCodes = 3;
    for (int codes = 0; codes < maxCodes && !opened && !hasCode; ++codes) {
        if (!client::needsCode(opened.error()))
            break;
        if (codes > 0)
            printError(terminalSafe(opened.error().error.message));
        typed.code = orStop(promptCode(u"a second line of standard input"_s, opened.error().error),
                            exit_codes::notLoggedIn);
        opened = logInWith(session, email, typed);
    }
    return keepLogin(session, given, session.orStop(std::move(opened)));
}

int logout(Session &session, const Invocation &)
{
    refuseTokenFile(session);
    session.requireLogin();
    const auto ended = session.wait<void>([&](QObject *context, ResponseCallback<void> callback) {
        session.api().logout(context, std::move(callback));
    });
    // Log out locally regardless of the server's response. A login that had already expired is not
    // an error.
    orStop(session.tokens().forget(), exit_codes::refused);
    if (!ended && ended.error().status != 401)
        return session.reportError(ended.error());
    return reportChange(session, u"Logged out."_s, {}, u"logged out"_s);
}

struct PasswordChange
{
    SecretBytes current = {};
    SecretBytes wanted = {};
};

/// Reads both passwords at the terminal, or from two lines of standard input.
PasswordChange askPasswords(const Invocation &given)
{
    if (given.has(passwordFromStdin)) {
        // The first line is the current password, the second the new one.
        auto lines = orStop(readLinesFromStdin(2));
        return {.current = std::move(lines.front()), .wanted = std::move(lines.back())};
    }
    return {.current = orStop(promptSecret(u"Current password"_s, passwordFromStdin)),
            .wanted = orStop(promptTwice(u"New password"_s, passwordFromStdin))};
}

int changePassword(Session &session, const Invocation &given)
{
    refuseTokenFile(session);
    session.confirmLogin();
    printNote(u"Changing your password will end all your sessions and revoke your API tokens."_s);
    const auto change = askPasswords(given);
    session.orStop(session.wait<void>([&](QObject *context, ResponseCallback<void> callback) {
        session.api().changePassword(change.current, change.wanted, context, std::move(callback));
    }));
    orStop(session.tokens().forget(), exit_codes::refused);
    reportChange(session, u"Changed your password. To log in again, run: sbctl login <email>"_s, {},
                 u"changed"_s, u"the password is changed; log in again"_s);
    return exit_codes::done;
}

int showOwnAccount(Session &session, const Invocation &)
{
    session.requireLogin();
    QJsonObject me = session.get(contract::pathOf(routes::me)).value.toObject();
    if (session.form() == OutputForm::Table)
        me.insert(u"server"_s, session.server().toDisplayString());
    printAccountWarnings(me);
    return session.showObject(me,
                              {{u"server"_s, u"server"_s, Shown::AtTerminal},
                               {u"id"_s, u"id"_s},
                               {u"e-mail"_s, u"email"_s},
                               {u"name"_s, u"display_name"_s},
                               {u"kind"_s, u"kind"_s},
                               {u"permissions"_s, u"permissions"_s},
                               {u"must change"_s, u"must_change_password"_s, Shown::InPipes},
                               {u"until"_s, u"session_expires_at"_s, Shown::InPipes},
                               {u"session ends"_s, u"session_expires_at"_s, Shown::AtTerminal}});
}

std::vector<Option> loginOptions()
{
    std::vector<Option> options = browserLoginOptions();
    options.push_back({passwordFromStdin,
                       {},
                       u"Read the password from standard input; put the second-factor code, if "
                       u"any, on the second line"_s});
    return options;
}

} // namespace

std::vector<Command> sessionCommands()
{
    return {
        {.words = {u"login"_s},
         .optionalPositionals = {u"email"_s},
         .options = loginOptions(),
         .help = u"Log in with your email address and password, or through a browser\n\nWhen run "
                 u"interactively, sbctl remembers the server and uses it for later interactive "
                 u"commands, unless --server, SB_SERVER or a token variable is set."_s,
         .examples = {u"sbctl login ada@example.org --server https://broker.example.org"_s,
                      u"sbctl login ada@example.org --password-stdin < password-file"_s,
                      u"sbctl login --sso"_s, u"sbctl login --sso --no-browser"_s},
         .run = login},
        {.words = {u"logout"_s},
         .help = u"Log out"_s,
         .examples = {u"sbctl logout"_s},
         .run = logout},
        {.words = {u"whoami"_s},
         .help = u"Show your account and its permissions"_s,
         .examples = {u"sbctl whoami"_s},
         .run = showOwnAccount},
        {.words = {u"passwd"_s},
         .options = {{passwordFromStdin,
                      {},
                      u"Read the current and new passwords from standard input, one per line"_s}},
         .help =
             u"Change your password\n\nThis ends all your sessions, including those on other "
             u"machines, and revokes your API tokens. The new password must be hard to guess."_s,
         .examples = {u"sbctl passwd"_s},
         .run = changePassword},
    };
}

} // namespace sb::cli
