// An OpenID Connect provider in its own thread, for tests. It follows the protocol strictly, signs
// with real keys, and misbehaves on request.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/token_signer.h"

#include <functional>
#include <memory>
#include <mutex>

#include <QHash>
#include <QJsonObject>
#include <QSet>
#include <QUrlQuery>

namespace sb::test {

/// What the provider says and does. The defaults are correct.
struct ProviderManners
{
    /// Claims of the person who logs in. The provider adds iss, aud, exp, iat and nonce.
    QJsonObject person = {{QStringLiteral("sub"), QStringLiteral("ada-1")},
                          {QStringLiteral("email"), QStringLiteral("ada@corp.example")},
                          {QStringLiteral("name"), QStringLiteral("Ada Lovelace")}};
    /// Changes the claims of the next ID tokens.
    std::function<void(QJsonObject &)> changeClaims = {};
    QString algorithm = QStringLiteral("RS256");
    /// Members that replace those of the token's header.
    QJsonObject header = {};
    /// Members that replace those of the discovery document.
    QJsonObject metadata = {};
    /// Claims that only the user info endpoint has.
    QJsonObject userInfo = {};
    /// Error at the login page, such as `access_denied`.
    QString error = {};
    /// Delay of each answer.
    std::chrono::milliseconds delay = {};
    /// The token endpoint rejects every code.
    bool refusesCodes = false;
    bool breaksUserInfo = false;
    /// Logins get a refresh token. Each works once, and gives the next one.
    bool givesRefreshTokens = false;
    /// Error of the token endpoint for every refresh token, such as `invalid_grant`.
    QString refreshError = {};
};

class ScriptedProvider
{
public:
    static const QString clientId;
    static const QByteArray clientSecret;

    ScriptedProvider();

    [[nodiscard]] QString issuer() const { return m_server.url().toString(); }

    /// Replaces the manners.
    void behave(const ProviderManners &manners);
    /// Replaces all keys, as providers do regularly.
    void replaceKeys();

    /// Returns a signed logout token for a person. `changes` replaces claims, and removes those
    /// that are null.
    [[nodiscard]] QByteArray logoutToken(const QString &subject, const QJsonObject &changes = {});

    void goAway() { m_server.goAway(); }

    void comeBack() { m_server.comeBack(); }

    [[nodiscard]] std::vector<ScriptedRequest> requests() const { return m_server.requests(); }

private:
    struct Authorization
    {
        QString nonce = {};
        QString challenge = {};
        QString redirectUrl = {};
    };

    [[nodiscard]] ScriptedResponse respond(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse authorize(const QUrlQuery &query);
    [[nodiscard]] ScriptedResponse exchange(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse refresh(const QString &token);
    [[nodiscard]] QString newRefreshToken();
    [[nodiscard]] QJsonObject metadata() const;

    std::mutex m_mutex;
    ProviderManners m_manners;
    std::unique_ptr<TokenSigner> m_signer = std::make_unique<TokenSigner>();
    QHash<QString, Authorization> m_codes;
    QSet<QString> m_refreshTokens;
    int m_number = 0;
    /// Destroyed first, because its thread uses the other members.
    ScriptedHttpServer m_server;
};

} // namespace sb::test
