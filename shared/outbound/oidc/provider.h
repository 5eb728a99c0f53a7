// Client for an OpenID Connect provider. It caches the provider's metadata and keys, and calls its
// token and user info endpoints. It doesn't verify tokens.
#pragma once

#include "shared/outbound/https_client.h"
#include "shared/outbound/oidc/settings.h"

#include <chrono>
#include <mutex>
#include <optional>

#include <QJsonObject>
#include <QString>
#include <QUrl>

namespace sb::codec {
class JsonDocument;
}

namespace sb::oidc {

/// The parts of the provider's discovery document that this client uses.
struct Metadata
{
    QUrl authorization = {};
    QUrl token = {};
    QUrl keys = {};
    // Empty if the provider has none.
    QUrl userInfo = {};
    /// Page on which people log out at the provider.
    QUrl endSession = {};
    /// True if the token endpoint accepts the client secret in the Authorization header. Otherwise,
    /// the secret is sent in the body.
    bool takesBasic = true;
};

/// The parameters of the browser's request to the provider's login page.
struct LoginRequest
{
    QString redirectUrl = {};
    /// Separated by spaces.
    QString scopes = {};
    QByteArray state = {};
    QByteArray nonce = {};
    /// SHA-256 of the PKCE verifier, in base64url (RFC 7636).
    QByteArray challenge = {};
    /// If set, the user must log in again unless they did so within this many seconds.
    std::optional<int> maxAgeSeconds = {};
    /// Asks the provider to redirect back immediately, without showing the user a page.
    bool isSilent = false;
};

struct CodeExchange
{
    QString code = {};
    /// The PKCE verifier (RFC 7636).
    QByteArray verifier = {};
    QString redirectUrl = {};
};

struct Tokens
{
    core::SecretBytes idToken = {};
    core::SecretBytes accessToken = {};
    /// Empty if the provider gives none.
    core::SecretBytes refreshToken = {};
};

/// An issuer of pipeline tokens is KeysOnly, because it has keys but no login pages.
enum class Use { Logins, KeysOnly };

/// Parses a discovery document. Fails with InvalidValue if the document is incomplete, if its
/// endpoints aren't https, or if its issuer isn't exactly `issuer`. If `issuer` is an http URL, the
/// endpoints may be http, too. With KeysOnly, all endpoints except `jwks_uri` are ignored.
[[nodiscard]] core::Result<Metadata> metadataFrom(const QByteArray &document, const QString &issuer,
                                                  Use use = Use::Logins);

/// Thread-safe. Every error has a message for an administrator. The code is Unavailable if a later
/// attempt may succeed, Unauthenticated if the provider rejects this client, and InvalidValue
/// otherwise.
class Provider
{
public:
    explicit Provider(ClientSettings settings);
    /// Creates a client for a user-supplied issuer. It can only be used to fetch keys.
    Provider(const QString &issuer, outbound::NetworkRules networks);

    [[nodiscard]] const ClientSettings &settings() const { return m_settings; }

    /// Returns the metadata, which is cached for an hour. While the provider is unreachable, older
    /// metadata is used.
    [[nodiscard]] core::Result<Metadata> metadata() const;
    /// Returns the provider's key set as JSON, which is cached for an hour. While the provider is
    /// unreachable, a set that is up to a day old is used.
    [[nodiscard]] core::Result<QByteArray> keys() const;
    /// Like keys(), but refetches the set, at most once every 30 seconds. Call it when a token's
    /// key isn't in the cached set.
    [[nodiscard]] core::Result<QByteArray> newKeys() const;

    /// These two never call the provider. They return what was fetched within the last day.
    [[nodiscard]] std::optional<Metadata> cachedMetadata() const;
    [[nodiscard]] std::optional<QByteArray> cachedKeys() const;

    /// Returns the address of the provider's login page.
    [[nodiscard]] QUrl loginPage(const Metadata &metadata, const LoginRequest &request) const;
    /// Returns InvalidCredentials if the provider rejects the code.
    [[nodiscard]] core::Result<Tokens> exchange(const CodeExchange &exchange) const;
    /// Uses the refresh token to check that the user may still log in. Returns the new refresh
    /// token, or an empty one if the old one stays valid. Fails with InvalidCredentials if the
    /// provider rejects the token.
    [[nodiscard]] core::Result<core::SecretBytes>
    refresh(const core::SecretBytes &refreshToken) const;
    /// Tests whether the provider accepts this client, its secret and the parameters in `request`.
    /// A wrong redirect URL goes undetected if the provider reports it only on a page for the user.
    [[nodiscard]] core::Result<void> tryClient(const LoginRequest &request) const;
    /// Returns the user's claims, or an empty object if the provider has no user info endpoint.
    [[nodiscard]] core::Result<QJsonObject> userInfo(const core::SecretBytes &accessToken) const;

private:
    using Clock = std::chrono::steady_clock;

    template <typename T> struct Kept
    {
        std::optional<T> value = {};
        Clock::time_point fetched = {};
        /// When the last attempt was made, so that an unreachable provider doesn't delay every
        /// call.
        std::optional<Clock::time_point> tried = {};
        /// The number of callers that are waiting for the provider.
        int waiting = 0;
    };

    template <typename T, typename Fetch>
    [[nodiscard]] core::Result<T> renewed(Kept<T> &kept, std::chrono::seconds freshFor,
                                          std::chrono::seconds usableFor, Fetch &&fetch) const;
    [[nodiscard]] core::Result<QByteArray> keysOfAge(std::chrono::seconds freshFor) const;
    [[nodiscard]] core::Result<QByteArray> fetch(const QUrl &url) const;
    [[nodiscard]] outbound::HttpsRequest requestTo(const QUrl &url) const;
    /// Sends a form to the token endpoint with this client's ID and secret, and then wipes the
    /// form.
    [[nodiscard]] core::Result<codec::JsonDocument> askForTokens(QByteArray &form) const;

    ClientSettings m_settings;
    Use m_use = Use::Logins;
    outbound::HttpsClient m_https;
    /// Held while the keys are refetched to find an unknown one. Lock it before `m_mutex`.
    mutable std::mutex m_searchMutex;
    mutable std::mutex m_mutex;
    mutable Kept<Metadata> m_metadata;
    mutable Kept<QByteArray> m_keys;
    /// When the keys were last refetched to find an unknown one.
    mutable std::optional<Clock::time_point> m_searched;
};

} // namespace sb::oidc
