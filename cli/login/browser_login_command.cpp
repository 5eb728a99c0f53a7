#include "cli/login/browser_login_command.h"

#include "cli/terminal/host.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/browser_login.h"
#include "shared/contract/routes.h"

#include <QJsonObject>
#include <QTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::BrowserLogin;
using client::JsonResponse;
using client::LoginSession;
using client::ResponseCallback;

namespace {

const QString withoutBrowser = u"--no-browser"_s;
/// The server discards an unfinished login after this long.
constexpr std::chrono::minutes loginTimeout(10);

/// Waits for the browser to deliver the code. On failure, prints the reason and returns an empty
/// string.
QString codeFromBrowser(BrowserLogin &login)
{
    QString code;
    QString fault;
    QEventLoop loop;
    QObject::connect(&login, &BrowserLogin::arrived, &loop, [&](const QString &arrived) {
        code = arrived;
        loop.quit();
    });
    QObject::connect(&login, &BrowserLogin::refused, &loop, [&](const QString &reason) {
        fault = reason;
        loop.quit();
    });
    QTimer::singleShot(loginTimeout, &loop, [&] {
        fault = u"The browser login was not completed within 10 minutes. Try again."_s;
        loop.quit();
    });
    loop.exec();
    if (code.isEmpty())
        printError(terminalSafe(fault));
    return code;
}

QString typedCode(const BrowserLogin &login)
{
    printError(u"Open this URL in a browser on any machine:\n\n  %1\n"_s.arg(
        login.address().toString(QUrl::FullyEncoded)));
    const auto code =
        promptSecret(u"Code shown on the final page"_s, u"an API token and SB_TOKEN_FILE"_s);
    if (!code)
        printError(terminalSafe(code.error().message));
    return code ? core::toText(*code).trimmed() : QString();
}

QString codeOf(BrowserLogin &login, bool isTyped)
{
    if (isTyped)
        return typedCode(login);
    const QString address = login.address().toString(QUrl::FullyEncoded);
    const bool isOpen = openInBrowser(address);
    printError((isOpen ? u"Continue in your browser. If it did not open, go to:\n\n  %1\n"_s
                       : u"Open this URL in a browser on this machine:\n\n  %1\n"_s)
                   .arg(address));
    // The provider only shows configuration errors in the browser, so without this hint the user
    // would leave sbctl waiting for nothing.
    printError(u"If the browser shows an error from the identity provider, press Ctrl+C and "
               u"contact an administrator."_s);
    return codeFromBrowser(login);
}

client::ApiResult<LoginSession> exchanged(Session &session, const BrowserLogin &login,
                                          const QString &code, const core::SecretBytes &password)
{
    return session.wait<LoginSession>(
        [&](QObject *context, ResponseCallback<LoginSession> callback) {
            login.exchange(session.api(), code, password, context, std::move(callback));
        });
}

} // namespace

bool proveWithBrowser(const Session &session, int maxAgeSeconds)
{
    const auto methods =
        client::await<JsonResponse>([&](QObject *context, ResponseCallback<JsonResponse> callback) {
            session.api().get(contract::pathOf(contract::routes::authMethods), {}, context,
                              std::move(callback));
        });
    if (!methods) {
        (void)session.reportError(methods.error());
        return false;
    }
    BrowserLogin login(client::browserServer(methods->value, session.server()), u"sbctl"_s);
    login.setMaxAge(maxAgeSeconds);
    const bool isTyped = !hasDesktop() || !login.listen();
    const QString code = codeOf(login, isTyped);
    if (code.isEmpty())
        return false;
    const auto proven = client::await<void>([&](QObject *context, ResponseCallback<void> callback) {
        login.prove(session.api(), code, context, std::move(callback));
    });
    if (!proven)
        (void)session.reportError(proven.error());
    return proven.has_value();
}

std::vector<Option> browserLoginOptions()
{
    return {{u"--sso"_s, {}, u"Log in through your company's identity provider in a browser"_s},
            {withoutBrowser,
             {},
             u"Like --sso, but print a URL to open on any machine and prompt for the code shown on "
             u"the final page"_s}};
}

LoginSession logInWithBrowser(Session &session, const Invocation &given)
{
    const QJsonValue known = session.get(contract::pathOf(contract::routes::authMethods)).value;
    if (known["identity_provider"_L1].isUndefined())
        stop(u"%1 does not support login through an identity provider. Run this instead: sbctl "
             u"login <email>"_s.arg(session.server().toDisplayString()),
             exit_codes::refused);
    BrowserLogin login(client::browserServer(known, session.server()), u"sbctl"_s);
    const bool isTyped = given.has(withoutBrowser) || !hasDesktop();
    if (!isTyped)
        orStop(login.listen(), exit_codes::unavailable);
    const QString code = codeOf(login, isTyped);
    if (code.isEmpty())
        throw Stop{exit_codes::refused};
    auto opened = exchanged(session, login, code, {});
    if (!opened && client::needsPassword(opened.error())) {
        printError(terminalSafe(opened.error().error.message));
        const auto password =
            orStop(given.has(passwordFromStdin) ? readLineFromStdin()
                                                : promptSecret(u"Password"_s, passwordFromStdin));
        opened = exchanged(session, login, code, password);
    }
    return session.orStop(std::move(opened));
}

} // namespace sb::cli
