#include "console/session/provider_sign_in.h"

#include "console/session/broker_apis.h"
#include "console/session/transport.h"
#include "shared/client/browser_login.h"
#include "shared/client/proxy_lookup.h"
#include "shared/contract/routes.h"

#include <QDesktopServices>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::LoginSession;
using client::ResponseCallback;

namespace {

/// The server forgets a login after this time.
constexpr std::chrono::minutes loginTimeout(10);

} // namespace

struct ProviderSignIn::Question
{
    Question(const client::TransportSettings &settings, const QUrl &server) : apis(settings, server)
    {}

    BrokerApis apis;
    /// Declared last so that it's destroyed first, which stops any further callbacks.
    QObject context;
};

struct ProviderSignIn::Attempt
{
    Attempt(const client::TransportSettings &settings, const QUrl &server, const QUrl &forBrowser)
        : apis(settings, server), login(forBrowser, u"Secret Broker Console"_s)
    {}

    BrokerApis apis;
    client::BrowserLogin login;
    QObject context;
};

ProviderSignIn::ProviderSignIn(QObject *parent) : QObject(parent)
{
    m_timeout.setObjectName(u"browserTimeout"_s);
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(loginTimeout);
}

ProviderSignIn::~ProviderSignIn() = default;

void ProviderSignIn::ask(const ConnectionProfile &profile)
{
    m_question.reset();
    m_hasPasswords = true;
    if (!std::exchange(m_provider, {}).isEmpty())
        Q_EMIT providerChanged();
    const auto settings = transportFor(profile);
    if (!settings || profile.server.isEmpty())
        return;
    m_question = std::make_unique<Question>(*settings, profile.server);
    client::lookUpProxies(profile.server, &m_question->context, [this, server = profile.server] {
        m_question->apis.broker.get(
            contract::pathOf(contract::routes::authMethods), {}, &m_question->context,
            [this, server](const client::ApiResult<client::JsonResponse> &response) {
                // Ignore errors, because they are reported when signing in.
                if (!response)
                    return;
                m_asked = server;
                m_forBrowser = client::browserServer(response->value, server);
                m_provider = response->value["identity_provider"_L1].toString();
                m_hasPasswords = response->value["password"_L1].toBool(true);
                if (!m_provider.isEmpty())
                    Q_EMIT providerChanged();
            });
    });
}

void ProviderSignIn::start(const ConnectionProfile &profile,
                           ResponseCallback<LoginSession> callback)
{
    cancel();
    const auto refuse = [&](const core::Error &error) {
        callback(client::apiFailure({.kind = ApiError::Kind::Refused, .error = error}));
    };
    const auto settings = transportFor(profile);
    if (!settings)
        return refuse(settings.error());
    // Only use the browser address if the user hasn't changed the server since it responded.
    m_attempt = std::make_unique<Attempt>(
        *settings, profile.server, profile.server == m_asked ? m_forBrowser : profile.server);
    client::BrowserLogin &login = m_attempt->login;
    if (const auto listening = login.listen(); !listening)
        return refuse(listening.error());
    const auto fail = [callback](const QString &reason) {
        callback(client::apiFailure(
            {.kind = ApiError::Kind::Refused,
             .error = {.code = core::ErrorCode::BadRequest, .message = reason}}));
    };
    connect(&login, &client::BrowserLogin::arrived, this, [this, callback](const QString &code) {
        m_timeout.stop();
        Q_EMIT browserReturned();
        exchange(code, {}, callback);
    });
    connect(&login, &client::BrowserLogin::refused, this, [this, fail](const QString &reason) {
        m_timeout.stop();
        fail(reason);
    });
    connect(&m_timeout, &QTimer::timeout, &m_attempt->context, [this, fail] {
        const QString reason = tr("Browser sign-in timed out after %1 minutes. To try again, "
                                  "choose “Sign in with %2”.")
                                   .arg(QString::number(loginTimeout.count()), m_provider);
        cancel();
        fail(reason);
    });
    if (!openBrowser())
        refuse({.code = core::ErrorCode::Unavailable,
                .message = tr("Could not open a browser on this computer.")});
}

bool ProviderSignIn::openBrowser()
{
    m_timeout.start();
    return m_attempt && QDesktopServices::openUrl(m_attempt->login.address());
}

void ProviderSignIn::link(const core::SecretBytes &password,
                          ResponseCallback<LoginSession> callback)
{
    exchange(m_code, password, std::move(callback));
}

void ProviderSignIn::exchange(const QString &code, const core::SecretBytes &password,
                              ResponseCallback<LoginSession> callback)
{
    m_attempt->login.exchange(
        m_attempt->apis.broker, code, password, &m_attempt->context,
        [this, code, callback = std::move(callback)](client::ApiResult<LoginSession> response) {
            // An error with details is about the code from the browser, so trying another password
            // wouldn't help.
            const bool isWrongPassword =
                !response && !m_code.isEmpty() && response.error().error.details.empty() &&
                response.error().error.code == core::ErrorCode::InvalidCredentials;
            if (response || (!client::needsPassword(response.error()) && !isWrongPassword))
                m_code.clear();
            else
                m_code = code;
            callback(std::move(response));
        });
}

void ProviderSignIn::cancel()
{
    m_timeout.stop();
    m_attempt.reset();
    m_code.clear();
}

} // namespace sb::console

#include "moc_provider_sign_in.cpp"
