#include "shared/outbound/oidc/provider.h"

#include "shared/codec/json_reader.h"
#include "shared/core/wording.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLoggingCategory>
#include <QScopeGuard>
#include <QUrlQuery>

namespace sb::oidc {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using core::ErrorCode;
using core::failure;
using core::Result;
using outbound::HttpsResponse;

namespace {

Q_LOGGING_CATEGORY(providerLog, "sb.oidc")

constexpr auto freshTime = 1h;
/// A key that the provider has withdrawn must not be trusted for long.
constexpr auto usableKeyTime = 24h;
/// The provider's addresses hardly ever change.
constexpr auto usableMetadataTime = 24h * 365;
/// The delay after a failed attempt, and the minimum time between two refetches for an unknown key.
constexpr auto retryPause = 30s;
/// How many callers may wait for the first response from a pipeline's issuer. We limit this because
/// they occupy the server's ordinary workers, whereas single sign-on has its own pool.
constexpr int maxWaiting = 3;
const QString googleIssuer = QStringLiteral("https://accounts.google.com");

QString urlWithoutQuery(const QUrl &url)
{
    return url.toDisplayString(QUrl::RemoveQuery | QUrl::RemoveFragment);
}

core::Failure providerFault(const QUrl &url, const QString &what,
                            ErrorCode code = ErrorCode::InvalidValue)
{
    return failure(code, u"%1: %2"_s.arg(urlWithoutQuery(url), what));
}

/// Returns whether a later attempt may succeed after a response with this HTTP status.
bool isTemporary(int status)
{
    return status >= 500 || status == 429;
}

core::Failure statusFault(const QUrl &url, int status)
{
    return providerFault(url, u"The provider returned %1."_s.arg(status),
                         isTemporary(status) ? ErrorCode::Unavailable : ErrorCode::InvalidValue);
}

Result<QJsonObject> objectIn(const QUrl &url, const QByteArray &body)
{
    const auto document = codec::JsonDocument::parseObject(body);
    if (!document)
        return providerFault(url, u"The response is not a JSON object."_s);
    return document->root().toQJson().toObject();
}

/// A client's ID and secret are form-encoded in the Authorization header (RFC 6749, section 2.3.1).
QByteArray formEncoded(QByteArrayView text)
{
    return text.toByteArray().toPercentEncoding();
}

/// Returns the error of the token endpoint (RFC 6749, section 5.2) for the log.
core::Failure tokenFault(const QUrl &url, const HttpsResponse &response)
{
    const QJsonObject json = objectIn(url, response.body).value_or(QJsonObject());
    const QString error = json.value("error"_L1).toString();
    QString text = u"The provider returned %1"_s.arg(response.status);
    if (!error.isEmpty())
        text += u' ' + core::quoted(error) + u' ' +
                core::quoted(json.value("error_description"_L1).toString());
    if (isTemporary(response.status))
        return providerFault(url, text, ErrorCode::Unavailable);
    if (error == "invalid_client"_L1 || error == "unauthorized_client"_L1)
        return providerFault(url, text, ErrorCode::Unauthenticated);
    // These errors mean that the user must log in again, or isn't allowed to (OpenID Connect Core
    // 1.0, 3.1.2.6; RFC 6749, 4.1.2.1).
    static const QStringList refusals{u"invalid_grant"_s,  u"interaction_required"_s,
                                      u"login_required"_s, u"account_selection_required"_s,
                                      u"access_denied"_s,  u"consent_required"_s};
    // Glewlwyd rejects the token of a deleted user with a 400 that has no body.
    const bool isRefused =
        refusals.contains(error) || (response.status == 400 && response.body.isEmpty());
    return providerFault(url, text,
                         isRefused ? ErrorCode::InvalidCredentials : ErrorCode::InvalidValue);
}

/// Adds the usual fix to an error that is neither temporary nor about the user.
core::Failure refreshFault(core::Error error)
{
    if (error.code == ErrorCode::InvalidValue || error.code == ErrorCode::Unauthenticated) {
        if (!error.message.endsWith(u'.'))
            error.message += u'.';
        error.message += u" Check the client secret, and that the provider allows this client to "
                         u"use refresh tokens."_s;
    }
    return failure(std::move(error));
}

void appendQuery(QByteArray &query, QByteArrayView name, const QString &value)
{
    if (!query.isEmpty())
        query += '&';
    query += name.toByteArray() + '=' + QUrl::toPercentEncoding(value);
}

} // namespace

Result<Metadata> metadataFrom(const QByteArray &document, const QString &issuer, Use use)
{
    const auto parsed = codec::JsonDocument::parseObject(document);
    if (!parsed)
        return failure(ErrorCode::InvalidValue, u"The response is not a JSON object."_s);
    const QJsonObject root = parsed->root().toQJson().toObject();
    const QString named = root.value("issuer"_L1).toString();
    const bool isForLogins = use == Use::Logins;
    // Microsoft Entra ID returns an issuer with a placeholder for its multi-tenant URLs.
    if (isForLogins && named.contains(u'{'))
        return failure(
            ErrorCode::InvalidValue,
            u"This is a multi-tenant URL. Set SB_OIDC_ISSUER to the URL that contains your tenant "
            u"ID: %1"_s.arg(QString(named).replace("{tenantid}"_L1, "TENANT-ID"_L1)));
    if (named != issuer)
        return failure(
            ErrorCode::InvalidValue,
            u"The provider identifies itself as %1. Set %2 to exactly this value."_s.arg(
                core::quoted(named), isForLogins ? u"SB_OIDC_ISSUER"_s : u"the issuer"_s));
    const bool mayBePlain = issuer.startsWith("http://"_L1);
    QString fault;
    const auto urlOf = [&](QLatin1StringView name, bool isRequired) -> QUrl {
        const QString text = root.value(name).toString();
        QUrl url(text, QUrl::StrictMode);
        const bool isPlain = mayBePlain && url.scheme() == "http"_L1 && !url.host().isEmpty();
        // For a pipeline's issuer, we only fetch the keys, so don't validate the other endpoints.
        // EKS has a URN as its login page.
        if (!isRequired && (text.isEmpty() || !isForLogins))
            return {};
        if (!isPlain && !outbound::checkHttpsUrl(url) && fault.isEmpty())
            fault = u"%1 is not an https URL."_s.arg(name);
        return url;
    };
    Metadata metadata{.authorization = urlOf("authorization_endpoint"_L1, isForLogins),
                      .token = urlOf("token_endpoint"_L1, isForLogins),
                      .keys = urlOf("jwks_uri"_L1, true),
                      .userInfo = urlOf("userinfo_endpoint"_L1, false),
                      .endSession = urlOf("end_session_endpoint"_L1, false)};
    if (!fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    const QJsonValue authMethods = root.value("token_endpoint_auth_methods_supported"_L1);
    metadata.takesBasic = !authMethods.isArray() ||
                          authMethods.toArray().contains(QJsonValue(u"client_secret_basic"_s));
    return metadata;
}

Provider::Provider(ClientSettings settings)
    : m_settings(std::move(settings)),
      m_https(outbound::everyNetwork(), outbound::Connections::Kept)
{}

Provider::Provider(const QString &issuer, outbound::NetworkRules networks)
    : m_settings{.issuer = issuer}, m_use(Use::KeysOnly), m_https(std::move(networks))
{}

/// Returns the cached value, or fetches a new one if it's stale. The fetch runs without the lock,
/// so that a slow provider delays only the callers that need a new value.
template <typename T, typename Fetch>
Result<T> Provider::renewed(Kept<T> &kept, std::chrono::seconds freshFor,
                            std::chrono::seconds usableFor, Fetch &&fetch) const
{
    const auto started = Clock::now();
    std::optional<T> old;
    {
        const std::lock_guard lock(m_mutex);
        if (kept.value && started - kept.fetched < usableFor)
            old = kept.value;
        const bool isFresh = old && started - kept.fetched < freshFor;
        const bool isTooSoon = kept.tried && started - *kept.tried < retryPause;
        if (isFresh || (old && isTooSoon))
            return *old;
        // With nothing cached, every caller would wait for an unreachable provider, so limit their
        // number.
        if (m_use == Use::KeysOnly && !old && kept.waiting >= maxWaiting)
            return failure(ErrorCode::Unavailable,
                           u"The identity provider has not responded yet."_s);
        kept.tried = started;
        ++kept.waiting;
    }
    const auto leave = qScopeGuard([&] {
        const std::lock_guard lock(m_mutex);
        --kept.waiting;
    });
    auto fetched = std::forward<Fetch>(fetch)();
    if (!fetched && old) {
        qCWarning(providerLog, "%s Using a cached response.",
                  qUtf8Printable(fetched.error().message));
        return *old;
    }
    if (!fetched)
        return fetched;
    const std::lock_guard lock(m_mutex);
    // An assignment would release the old value inside Qt, where TSan can't see the reference
    // count.
    kept.value.emplace(*fetched);
    kept.fetched = started;
    return fetched;
}

outbound::HttpsRequest Provider::requestTo(const QUrl &url) const
{
    return {.url = url,
            .headers = {{"Accept", "application/json"}},
            .caPem = m_settings.caPem,
            .caSetting = m_use == Use::Logins ? u"SB_OIDC_CA_FILE"_s : QString(),
            .timeout = m_settings.timeout,
            .mayBePlain = m_settings.issuer.startsWith("http://"_L1)};
}

Result<QByteArray> Provider::fetch(const QUrl &url) const
{
    const auto response = m_https.get(requestTo(url));
    if (!response)
        return providerFault(url, response.error().message, response.error().code);
    if (response->status != 200)
        return statusFault(url, response->status);
    return response->body;
}

Result<Metadata> Provider::metadata() const
{
    return renewed(m_metadata, freshTime, usableMetadataTime, [this]() -> Result<Metadata> {
        QString base = m_settings.issuer;
        if (base.endsWith(u'/'))
            base.chop(1);
        const QUrl url(base + u"/.well-known/openid-configuration"_s);
        const auto document = fetch(url);
        if (!document)
            return failure(document);
        auto metadata = metadataFrom(*document, m_settings.issuer, m_use);
        if (!metadata)
            return providerFault(url, metadata.error().message);
        return metadata;
    });
}

Result<QByteArray> Provider::keysOfAge(std::chrono::seconds freshFor) const
{
    const auto known = metadata();
    if (!known)
        return failure(known);
    return renewed(m_keys, freshFor, usableKeyTime, [&]() -> Result<QByteArray> {
        auto response = fetch(known->keys);
        // Check that this is a key set, so that a maintenance page can't replace good keys.
        if (response && !QJsonDocument::fromJson(*response).object().value("keys"_L1).isArray())
            return providerFault(known->keys, u"The response is not a valid key set."_s);
        return response;
    });
}

Result<QByteArray> Provider::keys() const
{
    return keysOfAge(freshTime);
}

Result<QByteArray> Provider::newKeys() const
{
    // Concurrent logins wait for the first one to refetch the keys, because the old keys would
    // reject them.
    std::unique_lock search(m_searchMutex, std::defer_lock);
    if (m_use == Use::Logins)
        search.lock();
    {
        const std::lock_guard lock(m_mutex);
        const auto now = Clock::now();
        if (!m_searched || now - *m_searched >= retryPause) {
            m_searched = now;
            m_keys.tried.reset();
        }
    }
    return keysOfAge(0s);
}

std::optional<Metadata> Provider::cachedMetadata() const
{
    const std::lock_guard lock(m_mutex);
    return Clock::now() - m_metadata.fetched < usableKeyTime ? m_metadata.value : std::nullopt;
}

std::optional<QByteArray> Provider::cachedKeys() const
{
    const std::lock_guard lock(m_mutex);
    return Clock::now() - m_keys.fetched < usableKeyTime ? m_keys.value : std::nullopt;
}

QUrl Provider::loginPage(const Metadata &metadata, const LoginRequest &request) const
{
    QUrl url = metadata.authorization;
    QByteArray query = url.query(QUrl::FullyEncoded).toLatin1();
    appendQuery(query, "response_type", u"code"_s);
    appendQuery(query, "client_id", m_settings.clientId);
    appendQuery(query, "redirect_uri", request.redirectUrl);
    QStringList scopes = request.scopes.split(u' ', Qt::SkipEmptyParts);
    // Google doesn't support this scope. It uses its own parameter, and issues a refresh token only
    // with the user's consent.
    if (m_settings.issuer == googleIssuer && scopes.removeAll(u"offline_access"_s) > 0) {
        appendQuery(query, "access_type", u"offline"_s);
        if (!request.isSilent)
            appendQuery(query, "prompt", u"consent"_s);
    }
    if (request.isSilent)
        appendQuery(query, "prompt", u"none"_s);
    appendQuery(query, "scope", scopes.join(u' '));
    appendQuery(query, "state", QString::fromLatin1(request.state));
    appendQuery(query, "nonce", QString::fromLatin1(request.nonce));
    appendQuery(query, "code_challenge", QString::fromLatin1(request.challenge));
    appendQuery(query, "code_challenge_method", u"S256"_s);
    if (request.maxAgeSeconds) {
        appendQuery(query, "max_age", QString::number(*request.maxAgeSeconds));
        // Google ignores `max_age`, and reports the login time only if we ask for it.
        appendQuery(query, "claims", u"{\"id_token\":{\"auth_time\":{\"essential\":true}}}"_s);
    }
    url.setQuery(QString::fromLatin1(query), QUrl::StrictMode);
    return url;
}

Result<codec::JsonDocument> Provider::askForTokens(QByteArray &form) const
{
    const auto wipeForm = qScopeGuard([&] { core::wipe(form); });
    const auto known = metadata();
    if (!known)
        return failure(known);
    auto request = requestTo(known->token);
    request.headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    const QByteArray id = formEncoded(m_settings.clientId.toUtf8());
    QByteArray secret = formEncoded(core::viewOf(m_settings.clientSecret));
    if (known->takesBasic)
        request.headers.emplace_back("Authorization",
                                     "Basic " + QByteArray(id + ':' + secret).toBase64());
    else
        form += "&client_id=" + id + "&client_secret=" + secret;
    core::wipe(secret);
    auto response = m_https.post(request, form);
    if (!response)
        return providerFault(known->token, response.error().message, response.error().code);
    if (response->status != 200)
        return tokenFault(known->token, *response);
    auto document = codec::JsonDocument::parseObject(response->body);
    core::wipe(response->body);
    if (!document)
        return providerFault(known->token, u"The response is not a JSON object."_s);
    return document;
}

Result<Tokens> Provider::exchange(const CodeExchange &exchange) const
{
    QByteArray form = "grant_type=authorization_code&code=" + formEncoded(exchange.code.toUtf8()) +
                      "&redirect_uri=" + formEncoded(exchange.redirectUrl.toUtf8()) +
                      "&code_verifier=" + exchange.verifier;
    const auto document = askForTokens(form);
    if (!document)
        return failure(document);
    codec::ObjectReader reader(document->root(), codec::Strictness::Lenient);
    auto idToken = reader.secret(u"id_token");
    auto accessToken = reader.secret(u"access_token");
    auto refreshToken = reader.secret(u"refresh_token");
    if (!idToken)
        return failure(
            ErrorCode::InvalidValue,
            u"The provider did not send an ID token. SB_OIDC_SCOPES must include openid."_s);
    Tokens tokens{.idToken = std::move(*idToken)};
    if (accessToken)
        tokens.accessToken = std::move(*accessToken);
    if (refreshToken)
        tokens.refreshToken = std::move(*refreshToken);
    return tokens;
}

Result<core::SecretBytes> Provider::refresh(const core::SecretBytes &refreshToken) const
{
    QByteArray token = formEncoded(core::viewOf(refreshToken));
    QByteArray form = "grant_type=refresh_token&refresh_token=" + token;
    core::wipe(token);
    const auto document = askForTokens(form);
    if (!document)
        return refreshFault(document.error());
    codec::ObjectReader reader(document->root(), codec::Strictness::Lenient);
    return reader.secret(u"refresh_token").value_or(core::SecretBytes());
}

Result<void> Provider::tryClient(const LoginRequest &request) const
{
    const auto known = metadata();
    if (!known)
        return failure(known);
    LoginRequest silent = request;
    silent.isSilent = true;
    const QUrl page = loginPage(*known, silent);
    auto call = requestTo(page);
    call.wantsBody = false;
    const auto shown = m_https.get(call);
    if (!shown)
        return providerFault(page, shown.error().message, shown.error().code);
    if (isTemporary(shown->status))
        return statusFault(page, shown->status);
    if (shown->status >= 400)
        return providerFault(page,
                             u"The provider rejected the client %1 or its redirect URL %2."_s.arg(
                                 core::quoted(m_settings.clientId), request.redirectUrl),
                             ErrorCode::Unauthenticated);
    const QUrlQuery back(QUrl::fromEncoded(shown->header("location").value_or(QByteArray())));
    const QString error = back.queryItemValue(u"error"_s, QUrl::FullyDecoded);
    // Only these errors indicate a configuration problem. The others just mean that nobody is
    // logged in at the provider.
    if (error == "invalid_scope"_L1 || error == "unauthorized_client"_L1 ||
        error == "invalid_request"_L1)
        return providerFault(
            page, u"The provider returned %1 %2"_s.arg(
                      core::quoted(error),
                      core::quoted(back.queryItemValue(u"error_description"_s, QUrl::FullyDecoded)
                                       .replace(u'+', u' '))));
    const auto exchanged = exchange(
        {.code = u"unknown"_s, .verifier = request.challenge, .redirectUrl = request.redirectUrl});
    // Every provider rejects our dummy code, and with varying errors, so we only count errors about
    // the client or about availability.
    const bool isClientFault =
        !exchanged && (exchanged.error().code == ErrorCode::Unauthenticated ||
                       exchanged.error().code == ErrorCode::Unavailable);
    return isClientFault ? Result<void>(failure(exchanged)) : Result<void>();
}

Result<QJsonObject> Provider::userInfo(const core::SecretBytes &accessToken) const
{
    const auto known = metadata();
    if (!known)
        return failure(known);
    if (known->userInfo.isEmpty() || accessToken.isEmpty())
        return QJsonObject();
    auto request = requestTo(known->userInfo);
    request.headers.emplace_back("Authorization",
                                 "Bearer " + core::viewOf(accessToken).toByteArray());
    const auto response = m_https.get(request);
    if (!response)
        return providerFault(known->userInfo, response.error().message, response.error().code);
    if (response->status != 200)
        return statusFault(known->userInfo, response->status);
    return objectIn(known->userInfo, response->body);
}

} // namespace sb::oidc
