// Logouts that the identity provider reports (OpenID Connect Back-Channel Logout 1.0).
#pragma once

#include "server/identity/oidc/id_token_rules.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/core/clock.h"
#include "shared/outbound/oidc/provider.h"

namespace sb::services {

class OidcLogout
{
public:
    /// The references must outlive this object.
    OidcLogout(const UnitOfWork &unitOfWork, const oidc::Provider &provider,
               const core::Clock &clock)
        : m_unitOfWork(unitOfWork), m_provider(provider), m_clock(clock)
    {}

    /// Checks a logout token's signature and returns its claims. May call the provider.
    [[nodiscard]] core::Result<QJsonObject> verify(const core::SecretBytes &token) const;
    /// Like `verify`, but never calls the provider. Returns nullopt unless the token was signed
    /// with a cached key.
    [[nodiscard]] std::optional<QJsonObject> verifyFromCache(const core::SecretBytes &token) const;
    /// Ends the sessions that belong to the provider session named in the logout token. If the
    /// token doesn't name one, ends all of the person's sessions. Does nothing for a person without
    /// an account. Returns BadRequest for an invalid token, and Unavailable if the provider's keys
    /// can't be fetched.
    [[nodiscard]] core::Result<void> end(const domain::CallContext &call,
                                         const core::Result<QJsonObject> &claims) const;
    /// Returns the provider's logout page, or an empty URL if it has none or can't be reached.
    /// `idToken` is the ID token from the browser's last login, and may be empty.
    [[nodiscard]] QUrl page(const domain::CallContext &call, const QString &idToken) const;
    /// Like `page`, but never calls the provider. Returns nullopt if its metadata isn't cached.
    [[nodiscard]] std::optional<QUrl> pageFromCache(const QString &idToken) const;

private:
    [[nodiscard]] QUrl pageOf(const oidc::Metadata &metadata, const QString &idToken) const;
    [[nodiscard]] std::vector<QUuid> endSessions(storage::Transaction &tx,
                                                 const domain::LoggedOut &out) const;

    const UnitOfWork &m_unitOfWork;
    const oidc::Provider &m_provider;
    const core::Clock &m_clock;
};

} // namespace sb::services
