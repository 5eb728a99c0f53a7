// Client of an OpenID Connect provider: its metadata and keys, which are cached, and its token and
// user info endpoints. It checks no token.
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
    /// Whether the token endpoint takes the client's secret in the Authorization header. Otherwise
    /// it is a part of the body.
    bool takesBasic = true;
};

/// What a browser asks for at the provider's login page.
struct LoginRequest
{
    QString redirectUrl = {};
    /// Separated by spaces.
    QString scopes = {};
    QByteArray state = {};
    QByteArray nonce = {};
    /// SHA-256 of the PKCE verifier, in base64url (RFC 7636).
    QByteArray challenge = {};
    /// The person must log in again, unless that was at most this long ago.
    std::optional<int> maxAgeSeconds = {};
    /// Sends the browser back at once, without a page for the person.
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

/// An issuer of tokens for pipelines has keys, but no pages for people.
enum class Use { Logins, KeysOnly };

/// Reads a discovery document. Fails with InvalidValue if the document is incomplete, if its
/// endpoints are not https, or if its issuer is not exactly `issuer`. If `issuer` is an http URL,
/// the endpoints may be http, too. With KeysOnly, the only endpoint that counts is `jwks_uri`.
[[nodiscard]] core::Result<Metadata> metadataFrom(const QByteArray &document, const QString &issuer,
                                                  Use use = Use::Logins);

/// Safe for concurrent use from any thread. All errors have a message for an administrator. They
/// are Unavailable if a later attempt may succeed, Unauthenticated if the provider rejects this
/// client, and otherwise InvalidValue.
class Provider
{
public:
    explicit Provider(ClientSettings settings);
    /// For an issuer that a user has named. Only its keys can be used.
    Provider(const QString &issuer, outbound::NetworkRules networks);

    [[nodiscard]] const ClientSettings &settings() const { return m_settings; }

    /// Returns the metadata, at most an hour old. While the provider is away, older ones serve.
    [[nodiscard]] core::Result<Metadata> metadata() const;
    /// Returns the provider's key set as JSON, at most an hour old. While the provider is away, an
    /// older one serves for a day.
    [[nodiscard]] core::Result<QByteArray> keys() const;
    /// The same for a token whose key is not in the set: fetches a new set, but at most once in
    /// half a minute.
    [[nodiscard]] core::Result<QByteArray> newKeys() const;

    /// These two never call the provider. They return what was fetched within the last day.
    [[nodiscard]] std::optional<Metadata> cachedMetadata() const;
    [[nodiscard]] std::optional<QByteArray> cachedKeys() const;

    /// Returns the address of the provider's login page.
    [[nodiscard]] QUrl loginPage(const Metadata &metadata, const LoginRequest &request) const;
    /// Returns InvalidCredentials if the provider rejects the code.
    [[nodiscard]] core::Result<Tokens> exchange(const CodeExchange &exchange) const;
    /// Asks whether the person may still log in. Returns the new refresh token, or an empty one if
    /// the old one stays valid. Returns InvalidCredentials if the provider rejects the token.
    [[nodiscard]] core::Result<core::SecretBytes>
    refresh(const core::SecretBytes &refreshToken) const;
    /// Tries whether the provider knows this client, its secret and the members of `request`.
    /// Providers that tell a person about a wrong redirect URL only on a page pass.
    [[nodiscard]] core::Result<void> tryClient(const LoginRequest &request) const;
    /// Returns no members if the provider has no user info endpoint.
    [[nodiscard]] core::Result<QJsonObject> userInfo(const core::SecretBytes &accessToken) const;

private:
    using Clock = std::chrono::steady_clock;

    template <typename T> struct Kept
    {
        std::optional<T> value = {};
        Clock::time_point fetched = {};
        /// Time of the last attempt, so that an absent provider does not delay every call.
        std::optional<Clock::time_point> tried = {};
        /// Callers that wait for the provider.
        int waiting = 0;
    };

    template <typename T, typename Fetch>
    [[nodiscard]] core::Result<T> renewed(Kept<T> &kept, std::chrono::seconds freshFor,
                                          std::chrono::seconds usableFor, Fetch &&fetch) const;
    [[nodiscard]] core::Result<QByteArray> keysOfAge(std::chrono::seconds freshFor) const;
    [[nodiscard]] core::Result<QByteArray> fetch(const QUrl &url) const;
    [[nodiscard]] outbound::HttpsRequest requestTo(const QUrl &url) const;
    /// Sends a form to the token endpoint with this client's ID and secret, and wipes it.
    [[nodiscard]] core::Result<codec::JsonDocument> askForTokens(QByteArray &form) const;

    ClientSettings m_settings;
    Use m_use = Use::Logins;
    outbound::HttpsClient m_https;
    /// Held during a search for an unknown key. Lock it before `m_mutex`.
    mutable std::mutex m_searchMutex;
    mutable std::mutex m_mutex;
    mutable Kept<Metadata> m_metadata;
    mutable Kept<QByteArray> m_keys;
    /// Time of the last search for an unknown key.
    mutable std::optional<Clock::time_point> m_searched;
};

} // namespace sb::oidc
