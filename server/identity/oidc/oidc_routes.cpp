// Routes for logging in with an identity provider. They always exist, but reject calls unless
// SB_OIDC_ISSUER is set.
#include "server/identity/login/login_page.h"
#include "server/identity/login/login_response.h"
#include "server/identity/oidc/oidc_login.h"
#include "server/identity/oidc/oidc_logout.h"
#include "server/identity/routes.h"
#include "server/platform/http/error_mapping.h"
#include "server/platform/http/session_cookie.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/browser_routes.h"
#include "shared/contract/routes.h"

#include <QRegularExpression>
#include <QUrl>
#include <QUrlQuery>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// The cookie that carries a login code to the page that displays it. The code isn't put in the
/// URL, which would stay in the browser's history.
const QByteArray codeCookie = "sb_login_code";
constexpr int codeCookieSeconds = 300;
/// Binds a login to the browser that began it.
const QByteArray browserCookie = "sb_login_browser";
constexpr int browserCookieSeconds = 600;
/// The cookie that stores the provider's ID token, which some providers need to log a browser out.
const QByteArray personCookie = "sb_login_person";
constexpr int personCookieSeconds = 24 * 3600;
/// Browsers ignore cookies of more than 4096 bytes.
constexpr qsizetype maxCookieLength = 3800;
const QString loggedIn = QStringLiteral("ok");
const QString showsCode = QStringLiteral("code");
const QString loggedOut = QStringLiteral("logged_out");

using LoginQuery = std::vector<std::pair<QString, QString>>;

QByteArray withQuery(const QString &address, const LoginQuery &query)
{
    QByteArray location = address.toLatin1();
    for (const auto &[name, value] : query) {
        if (value.isEmpty())
            continue;
        location += (location.contains('?') ? "&" : "?") + name.toLatin1() + '=' +
                    QUrl::toPercentEncoding(value);
    }
    return location;
}

/// Status 303 makes the browser send a GET.
Response redirectTo(const QString &address, const LoginQuery &query = {})
{
    return {
        .status = 303,
        .contentType = {},
        .headers = {{"Location", withQuery(address, query)}, {"Referrer-Policy", "no-referrer"}}};
}

/// Returns the query parameters that report the login's outcome to the program or page that started
/// it.
LoginQuery outcomeOf(const Request &request, const services::LoginStep &step)
{
    const QString &state = step.program.value().state;
    if (!step.fault)
        return {{u"code"_s, QString::fromLatin1(step.code)}, {u"state"_s, state}};
    return {{u"error"_s, domain::errorCodeOf(*step.fault)},
            {u"error_description"_s, domain::textOf(*step.fault)},
            {u"request_id"_s, request.call.requestId},
            {u"state"_s, state}};
}

domain::AskingProgram programOf(const Request &request)
{
    domain::AskingProgram program{.challenge = request.queryText(names::challenge).value_or(u""_s),
                                  .state = request.queryText(names::state).value_or(u""_s),
                                  .name = request.queryText(names::program).value_or(u""_s),
                                  .host = request.queryText(names::host).value_or(u""_s),
                                  .returnTo = request.queryText(names::returnTo).value_or(u""_s)};
    if (const auto port = request.queryText(names::port)) {
        bool isNumber = false;
        program.port = port->toInt(&isNumber);
        if (!isNumber)
            http::refuse(ErrorCode::InvalidQuery, u"must be a number"_s, names::port);
    }
    if (const auto maxAge = request.queryText(names::maxAge)) {
        bool isNumber = false;
        program.maxAgeSeconds = maxAge->toInt(&isNumber);
        if (!isNumber || *program.maxAgeSeconds < 0)
            http::refuse(ErrorCode::InvalidQuery, u"must be a number of seconds"_s, names::maxAge);
    }
    if (const auto fit = domain::checkProgram(program); !fit) {
        core::Error error = fit.error();
        error.code = ErrorCode::InvalidQuery;
        throw http::Refusal(std::move(error));
    }
    return program;
}

/// Returns the value of one of this server's cookies, or an empty string if it is missing or
/// doesn't match the pattern `form`. The default pattern matches a secret.
QString cookieIn(const Request &request, const QByteArray &name,
                 const QString &form = u"[A-Za-z0-9_-]{43}"_s)
{
    const QRegularExpression cookie(
        u"(?:\\A|;\\s*)%1=(%2)(?:;|\\z)"_s.arg(QString::fromLatin1(name), form));
    return cookie.match(QString::fromLatin1(request.header("cookie").value_or(QByteArray())))
        .captured(1);
}

/// Sets a cookie that the browser only sends to the path of `address`. SameSite=Lax lets it do so
/// even when it navigates there from another site.
void setCookie(Response &response, const QByteArray &name, const QByteArray &value, int seconds,
               const QUrl &address)
{
    response.headers.emplace_back(
        "Set-Cookie", name + '=' + value + "; Path=" + address.path().toLatin1() +
                          "; Max-Age=" + QByteArray::number(seconds) + "; HttpOnly; SameSite=Lax" +
                          (address.scheme() == "https"_L1 ? "; Secure" : ""));
}

void requireProvider(const services::OidcLogin &logins)
{
    if (!logins.isOn())
        throw http::Refusal({.code = ErrorCode::NotFound,
                             .message = u"No identity provider is configured on this server."_s});
}

Response redirectToResult(const LoginOffer &offer, const Request &request,
                          const services::LoginStep &step)
{
    const QString page = offer.publicUrl + QString::fromLatin1(paths::oidcResult);
    if (step.fault)
        return redirectTo(page, {{names::outcome, domain::errorCodeOf(*step.fault)},
                                 {names::reference, request.call.requestId}});
    Response response = redirectTo(page, {{names::outcome, showsCode},
                                          {names::program, step.program->name},
                                          {names::host, step.program->host}});
    setCookie(response, codeCookie, step.code, codeCookieSeconds, QUrl(page));
    return response;
}

Response redirect(const LoginOffer &offer, const Request &request, const services::LoginStep &step)
{
    if (!step.provider.isEmpty()) {
        Response response = redirectTo(step.provider.toString(QUrl::FullyEncoded));
        // Scope the cookie to the parent path, which the start and callback routes share.
        const QUrl start(offer.publicUrl + QString::fromLatin1(paths::oidcStart));
        setCookie(response, browserCookie, step.browser, browserCookieSeconds,
                  start.resolved(QUrl(u"."_s)));
        return response;
    }
    if (step.program && !step.program->returnTo.isEmpty()) {
        // Put the outcome in the URL fragment. Browsers don't send it to servers or proxies, so the
        // code can't end up in a log.
        const QByteArray outcome = withQuery({}, outcomeOf(request, step)).sliced(1);
        return redirectTo(offer.publicUrl + step.program->returnTo + u'#' +
                          QString::fromLatin1(outcome));
    }
    if (!step.program || !step.program->port)
        return redirectToResult(offer, request, step);
    // Use the loopback IP address, because `localhost` could resolve to something else (RFC 8252,
    // section 8.3).
    return redirectTo(u"http://127.0.0.1:%1/"_s.arg(*step.program->port), outcomeOf(request, step));
}

Response resultPage(const LoginOffer &offer, const Request &request)
{
    const QString outcome = request.queryText(names::outcome).value_or(QString());
    if (const auto fault = domain::loginFaultFrom(outcome)) {
        // For an expired login, we no longer know whether a program or a page started it, so offer
        // the start page just in case.
        const bool mayBeOfPage = *fault == domain::LoginFault::Expired && offer.cookie.isOn;
        return loginPage({.title = u"You are not logged in"_s,
                          .text = domain::textOf(*fault),
                          .startPage = mayBeOfPage ? QString(offer.publicUrl + u'/') : QString(),
                          .requestId = request.queryText(names::reference).value_or(QString())});
    }
    if (outcome == loggedIn)
        return loginPage(
            {.title = u"Continue in the app"_s,
             .text = u"You can close this page and return to the app that opened it."_s});
    if (outcome == loggedOut)
        return loginPage({.title = u"You are logged out of Secret Broker"_s,
                          .text = u"You may still be logged in to your identity provider. If other "
                                  u"people use this browser, log out there too."_s});
    const QString code = cookieIn(request, codeCookie);
    if (outcome != showsCode || code.isEmpty())
        return loginPage({.title = u"You are not logged in"_s,
                          .text = domain::textOf(domain::LoginFault::Expired)});
    const QString program = request.queryText(names::program).value_or(u"A program"_s);
    const QString host = request.queryText(names::host).value_or(u"an unknown machine"_s);
    return loginPage({.title = u"Did you start this login?"_s,
                      .text = u"%1 on %2 wants to log in as you. If you started this login, enter "
                              u"the code in that app within 5 minutes. If not, close this page: "
                              u"anyone who has the code can act as you."_s.arg(program, host),
                      .code = code});
}

/// Runs `call` in the identity provider's pool, and then passes its result to `finish` on an
/// ordinary worker. The client gets `ifBusy` if either can't run in time.
template <typename Call, typename Finish>
Response afterProviderCall(Response ifBusy, const Call &call, const Finish &finish)
{
    ifBusy.next = {.workerPool = WorkerPool::IdentityProvider, .work = [=] {
                       const auto result = std::make_shared<decltype(call())>(call());
                       Response response = ifBusy;
                       response.next.work = [=] { return finish(*result); };
                       return response;
                   }};
    return ifBusy;
}

Response busyRedirect(const LoginOffer &offer, const Request &request,
                      const domain::AskingProgram &program)
{
    return redirect(offer, request, {.fault = domain::LoginFault::Busy, .program = program});
}

Response startLogin(const services::OidcLogin &logins, const LoginOffer &offer,
                    const Request &request)
{
    requireProvider(logins);
    const domain::AskingProgram program = programOf(request);
    if (!program.returnTo.isEmpty() && !offer.cookie.isOn)
        http::refuse(ErrorCode::InvalidQuery,
                     u"requires the web interface, which is turned off by SB_WEB"_s,
                     names::returnTo);
    if (!logins.mayBegin(request.call))
        return busyRedirect(offer, request, program);
    return afterProviderCall(
        busyRedirect(offer, request, program), [&logins] { return logins.fetchMetadata(); },
        [&logins, &offer, &request, program](const auto &metadata) {
            const QByteArray browser = cookieIn(request, browserCookie).toLatin1();
            return redirect(offer, request, logins.begin(request.call, program, browser, metadata));
        });
}

Response finalRedirect(const LoginOffer &offer, const Request &request,
                       const services::LoginStep &step)
{
    Response response = redirect(offer, request, step);
    if (!step.idToken.isEmpty()) {
        // Clear the cookie if the token doesn't fit, or the previous user's token would remain.
        const bool fits = step.idToken.size() <= maxCookieLength;
        setCookie(response, personCookie, fits ? step.idToken : QByteArray(),
                  fits ? personCookieSeconds : 0,
                  QUrl(offer.publicUrl + QString::fromLatin1(paths::oidcEndSession)));
    }
    return response;
}

Response finishLogin(const services::OidcLogin &logins, const LoginOffer &offer,
                     const Request &request)
{
    requireProvider(logins);
    const auto text = [&](QStringView name) { return request.queryText(name).value_or(QString()); };
    const services::ProviderResponse response{.state = text(u"state"),
                                              .code = text(u"code"),
                                              .error = text(u"error"),
                                              .errorDescription = text(u"error_description"),
                                              .issuer = text(u"iss"),
                                              .browser =
                                                  cookieIn(request, browserCookie).toLatin1()};
    const services::LoginStep resumed = logins.resume(request.call, response);
    if (resumed.fault)
        return redirect(offer, request, resumed);
    const domain::AskingProgram &program = resumed.program.value();
    return afterProviderCall(
        busyRedirect(offer, request, program),
        [&logins, &request, response] { return logins.identify(request.call, response); },
        [&logins, &offer, &request, program](const auto &identified) {
            return finalRedirect(offer, request, logins.finish(request.call, program, identified));
        });
}

struct SessionRequest
{
    QByteArray code = {};
    QByteArray verifier = {};
    std::optional<core::SecretBytes> password = {};
};

SessionRequest sessionRequestOf(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    SessionRequest wanted{.code = reader.requiredText(u"code").toUtf8(),
                          .verifier = reader.requiredText(u"verifier").toUtf8(),
                          .password = reader.secret(u"password")};
    orRefuse(reader.finish());
    return wanted;
}

services::OpenedSession openProviderSession(const services::OidcLogin &logins,
                                            const services::SessionService &sessions,
                                            domain::CallContext call, const SessionRequest &wanted)
{
    const auto person = orRefuse(logins.prove(call, wanted.code, wanted.verifier, wanted.password));
    call.loginMethod = api::LoginMethod::IdentityProvider;
    call.providerSession = person.providerSession;
    auto session = sessions.open(call, person.user);
    // Replace the session service's message, which talks about passwords.
    if (!session && session.error().code == ErrorCode::InvalidCredentials)
        session.error().message = u"This login has expired or was already used. Log in again."_s;
    return orRefuse(std::move(session));
}

/// Exchanges a code for a session. The password pool's queue is short, so it's only used if there
/// is a password to check.
template <typename Respond>
Response exchangeCode(const services::OidcLogin &logins, const services::SessionService &sessions,
                      const Request &request, Respond respond)
{
    const auto wanted = std::make_shared<const SessionRequest>(sessionRequestOf(request));
    requireProvider(logins);
    const auto open = [&logins, &sessions, &request, wanted, respond] {
        return respond(openProviderSession(logins, sessions, request.call, *wanted));
    };
    if (!wanted->password)
        return open();
    Response ifBusy = http::busy(request.call.requestId);
    ifBusy.next = {.workerPool = WorkerPool::Password, .work = open};
    return ifBusy;
}

core::SecretBytes logoutTokenOf(const Request &request)
{
    const QUrlQuery form(QString::fromUtf8(request.body));
    QByteArray token = form.queryItemValue(u"logout_token"_s, QUrl::FullyDecoded).toUtf8();
    return core::SecretBytes::takeFrom(token);
}

Response backChannelLogout(const services::OidcLogout &logouts, const Request &request)
{
    const auto endSessions = [&logouts, &request](const core::Result<QJsonObject> &claims) {
        orRefuse(logouts.end(request.call, claims));
        // The specification requires 200.
        return Response{.status = 200, .contentType = {}};
    };
    // Try the cached keys first. Providers rarely retry a logout, so it must not queue behind
    // logins that hang.
    if (const auto claims = logouts.verifyFromCache(logoutTokenOf(request)))
        return endSessions(*claims);
    return afterProviderCall(
        http::busy(request.call.requestId),
        [&logouts, &request] { return logouts.verify(logoutTokenOf(request)); }, endSessions);
}

Response redirectToLogoutPage(const services::OidcLogout &logouts, const LoginOffer &offer,
                              const Request &request)
{
    const Response ownPage = redirectTo(offer.publicUrl + QString::fromLatin1(paths::oidcResult),
                                        {{names::outcome, loggedOut}});
    const auto open = [ownPage](const QUrl &page) {
        return page.isEmpty() ? ownPage : redirectTo(page.toString(QUrl::FullyEncoded));
    };
    const QString idToken = cookieIn(request, personCookie, u"[A-Za-z0-9_.-]+"_s);
    if (const auto page = logouts.pageFromCache(idToken))
        return open(*page);
    return afterProviderCall(
        ownPage, [&logouts, &request, idToken] { return logouts.page(request.call, idToken); },
        open);
}

/// Adds the routes that a browser opens during a login.
void addBrowserSteps(Routes &routes, const services::OidcLogin &logins, const LoginOffer &offer)
{
    routes.get(paths::oidcStart,
               {.auth = AuthClass::Public,
                .query = {names::challenge, names::port, names::state, names::program, names::host,
                          names::maxAge, names::returnTo},
                .errorFormat = loginErrorPage,
                .bodyLimit = smallBodyLimit},
               [&](const Request &request) { return startLogin(logins, offer, request); });

    // Accept any query, because providers add parameters of their own.
    routes.get(paths::oidcCallback,
               {.auth = AuthClass::Public,
                .errorFormat = loginErrorPage,
                .bodyLimit = smallBodyLimit,
                .anyQuery = true},
               [&](const Request &request) { return finishLogin(logins, offer, request); });

    routes.get(paths::oidcResult,
               {.auth = AuthClass::Public,
                .query = {names::outcome, names::program, names::host, names::reference},
                .errorFormat = loginErrorPage,
                .bodyLimit = smallBodyLimit},
               [&](const Request &request) { return resultPage(offer, request); });
}

} // namespace

void addOidcLoginRoutes(Routes &routes, const services::OidcLogin &logins,
                        const services::SessionService &sessions, const LoginOffer &offer)
{
    const Route login{.auth = AuthClass::Public, .bodyLimit = smallBodyLimit};

    routes.get(paths::authMethods, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
               [&](const Request &) {
                   codec::JsonWriter json;
                   json.beginObject().field(u"password", offer.hasPasswords);
                   if (logins.isOn())
                       json.field(u"identity_provider", offer.providerName)
                           .field(u"public_url", offer.publicUrl);
                   json.endObject();
                   return Response::json(json.take());
               });

    addBrowserSteps(routes, logins, offer);

    routes.post(paths::oidcToken, login, [&](const Request &request) {
        return exchangeCode(logins, sessions, request, loginResponse);
    });

    // The web interface gets a cookie instead of the token.
    routes.post(paths::oidcBrowserLogin, login, [&](const Request &request) {
        requireOwnPage(offer.cookie, request);
        return exchangeCode(logins, sessions, request,
                            [&offer, &request](const services::OpenedSession &session) {
                                return cookieResponse(offer.cookie, request, session);
                            });
    });

    routes.post(
        paths::oidcFreshLogin, {.auth = AuthClass::Session, .bodyLimit = smallBodyLimit},
        [&](const Request &request) {
            const auto body = orRefuse(request.jsonObject());
            codec::ObjectReader reader(body.root());
            const QString code = reader.requiredText(u"code");
            const QString verifier = reader.requiredText(u"verifier");
            orRefuse(reader.finish());
            requireProvider(logins);
            auto user =
                orRefuse(logins.prove(request.call, code.toUtf8(), verifier.toUtf8(), {})).user;
            // Without a login time, we can't tell whether the login is recent.
            if (!user.provenAt)
                throw http::Refusal({.code = ErrorCode::InvalidCredentials,
                                     .message = u"The identity provider did not report your login "
                                                u"time. Contact an administrator."_s});
            user.refusal =
                core::Error{.code = ErrorCode::InvalidCredentials,
                            .message = u"You logged in as a different user. Try again."_s};
            orRefuse(sessions.renew(request.call, user));
            return Response::noContent();
        });
}

void addOidcLogoutRoutes(Routes &routes, const services::OidcLogin &logins,
                         const services::OidcLogout &logouts, const LoginOffer &offer)
{
    routes.post(paths::oidcLogout, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    requireProvider(logins);
                    return backChannelLogout(logouts, request);
                });

    routes.get(
        paths::oidcEndSession,
        {.auth = AuthClass::Public, .errorFormat = loginErrorPage, .bodyLimit = smallBodyLimit},
        [&](const Request &request) {
            requireProvider(logins);
            return redirectToLogoutPage(logouts, offer, request);
        });
}

} // namespace sb::handlers
