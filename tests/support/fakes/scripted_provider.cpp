#include "tests/support/fakes/scripted_provider.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

const QString ScriptedProvider::clientId = u"secret-broker"_s;
const QByteArray ScriptedProvider::clientSecret = "s3cret with a + and a %"_ba;

namespace {

ScriptedResponse providerResponse(const QJsonObject &object, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/json"}},
            .body = QJsonDocument(object).toJson(QJsonDocument::Compact)};
}

void replaceMembers(QJsonObject &object, const QJsonObject &others)
{
    for (auto each = others.begin(); each != others.end(); ++each)
        object.insert(each.key(), each.value());
}

QString itemIn(const QUrlQuery &query, const QString &name)
{
    return query.queryItemValue(name, QUrl::FullyDecoded);
}

QByteArray basicLogin()
{
    const QByteArray pair = ScriptedProvider::clientId.toUtf8().toPercentEncoding() + ':' +
                            ScriptedProvider::clientSecret.toPercentEncoding();
    return "Basic " + pair.toBase64();
}

} // namespace

ScriptedProvider::ScriptedProvider()
    : m_server([this](const ScriptedRequest &request) { return respond(request); })
{}

void ScriptedProvider::behave(const ProviderManners &manners)
{
    const std::lock_guard lock(m_mutex);
    m_manners = manners;
}

void ScriptedProvider::replaceKeys()
{
    const std::lock_guard lock(m_mutex);
    m_signer = std::make_unique<TokenSigner>(u"key%1"_s.arg(++m_number));
}

QByteArray ScriptedProvider::logoutToken(const QString &subject, const QJsonObject &changes)
{
    const std::lock_guard lock(m_mutex);
    QJsonObject claims{
        {u"iss"_s, issuer()},
        {u"aud"_s, clientId},
        {u"sub"_s, subject},
        {u"jti"_s, u"logout-%1"_s.arg(++m_number)},
        {u"iat"_s, QDateTime::currentSecsSinceEpoch()},
        {u"events"_s,
         QJsonObject{{u"http://schemas.openid.net/event/backchannel-logout"_s, QJsonObject()}}}};
    for (auto each = changes.begin(); each != changes.end(); ++each) {
        claims.remove(each.key());
        if (!each.value().isNull())
            claims.insert(each.key(), each.value());
    }
    return m_signer->sign(claims, m_manners.algorithm);
}

QJsonObject ScriptedProvider::metadata() const
{
    const QString base = issuer();
    QJsonObject document{{u"issuer"_s, base},
                         {u"authorization_endpoint"_s, base + u"/authorize?tenant=1"_s},
                         {u"token_endpoint"_s, base + u"/token"_s},
                         {u"userinfo_endpoint"_s, base + u"/userinfo"_s},
                         {u"jwks_uri"_s, base + u"/keys"_s}};
    replaceMembers(document, m_manners.metadata);
    return document;
}

ScriptedResponse ScriptedProvider::respond(const ScriptedRequest &request)
{
    const std::lock_guard lock(m_mutex);
    const QUrl target = QUrl::fromEncoded(request.target);
    ScriptedResponse response{.status = 404};
    if (target.path() == "/.well-known/openid-configuration"_L1)
        response = providerResponse(metadata());
    else if (target.path() == "/keys"_L1)
        response = {.headers = {{"Content-Type", "application/json"}}, .body = m_signer->keySet()};
    else if (target.path() == "/authorize"_L1)
        response = authorize(QUrlQuery(target));
    else if (target.path() == "/token"_L1)
        response = exchange(request);
    else if (target.path() == "/userinfo"_L1 && request.header("authorization") == "Bearer access")
        response = providerResponse(m_manners.userInfo, m_manners.breaksUserInfo ? 500 : 200);
    response.delay = m_manners.delay;
    return response;
}

/// Logs the person in without a question, as after an earlier login.
ScriptedResponse ScriptedProvider::authorize(const QUrlQuery &query)
{
    const bool isComplete = itemIn(query, u"response_type"_s) == "code"_L1 &&
                            itemIn(query, u"client_id"_s) == clientId &&
                            itemIn(query, u"code_challenge_method"_s) == "S256"_L1 &&
                            itemIn(query, u"tenant"_s) == "1"_L1 &&
                            itemIn(query, u"scope"_s).split(u' ').contains(u"openid"_s);
    if (!isComplete)
        return {.status = 400, .body = "the request is incomplete"};
    const QString redirectUrl = itemIn(query, u"redirect_uri"_s);
    QUrlQuery back{{u"state"_s, itemIn(query, u"state"_s)}, {u"session_state"_s, u"a.b"_s}};
    if (m_manners.error.isEmpty()) {
        const QString code = u"code-%1"_s.arg(++m_number);
        m_codes.insert(code, {.nonce = itemIn(query, u"nonce"_s),
                              .challenge = itemIn(query, u"code_challenge"_s),
                              .redirectUrl = redirectUrl});
        back.addQueryItem(u"code"_s, code);
    } else {
        back.addQueryItem(u"error"_s, m_manners.error);
    }
    const QByteArray location = redirectUrl.toLatin1() + '?' + back.toString().toLatin1();
    return {.status = 302, .headers = {{"Location", location}}};
}

ScriptedResponse ScriptedProvider::exchange(const ScriptedRequest &request)
{
    if (request.header("authorization") != basicLogin())
        return providerResponse({{u"error"_s, u"invalid_client"_s}}, 401);
    const QUrlQuery form(QString::fromLatin1(request.body));
    if (itemIn(form, u"grant_type"_s) == "refresh_token"_L1)
        return refresh(itemIn(form, u"refresh_token"_s));
    const auto known = m_codes.constFind(itemIn(form, u"code"_s));
    const QByteArray verifier = itemIn(form, u"code_verifier"_s).toLatin1();
    const QByteArray challenge =
        QCryptographicHash::hash(verifier, QCryptographicHash::Sha256)
            .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
    if (m_manners.refusesCodes || known == m_codes.constEnd() ||
        known->redirectUrl != itemIn(form, u"redirect_uri"_s) ||
        known->challenge.toLatin1() != challenge)
        return providerResponse({{u"error"_s, u"invalid_grant"_s}}, 400);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    QJsonObject claims{{u"iss"_s, issuer()},
                       {u"aud"_s, clientId},
                       {u"iat"_s, now},
                       {u"exp"_s, now + 300},
                       {u"nonce"_s, known->nonce}};
    m_codes.erase(known);
    replaceMembers(claims, m_manners.person);
    if (m_manners.changeClaims)
        m_manners.changeClaims(claims);
    const QByteArray token = m_signer->sign(claims, m_manners.algorithm, m_manners.header);
    QJsonObject tokens{{u"access_token"_s, u"access"_s},
                       {u"token_type"_s, u"Bearer"_s},
                       {u"id_token"_s, QString::fromLatin1(token)}};
    if (m_manners.givesRefreshTokens)
        tokens.insert(u"refresh_token"_s, newRefreshToken());
    return providerResponse(tokens);
}

ScriptedResponse ScriptedProvider::refresh(const QString &token)
{
    if (!m_manners.refreshError.isEmpty())
        return providerResponse({{u"error"_s, m_manners.refreshError}}, 400);
    if (!m_refreshTokens.remove(token))
        return providerResponse({{u"error"_s, u"invalid_grant"_s}}, 400);
    return providerResponse(
        {{u"access_token"_s, u"access"_s}, {u"refresh_token"_s, newRefreshToken()}});
}

QString ScriptedProvider::newRefreshToken()
{
    const QString token = u"refresh+%1/="_s.arg(++m_number);
    m_refreshTokens.insert(token);
    return token;
}

} // namespace sb::test
