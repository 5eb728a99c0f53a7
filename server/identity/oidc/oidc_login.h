// Handles logins with the company's identity provider (OpenID Connect, authorization code flow with
// PKCE). This server is the provider's client. Programs get a code from this server and exchange it
// for a session, so they never see the provider's tokens.
//
// All state is kept in the database, so each step can be handled by a different server. Each
// function either calls the provider or uses the database, never both, so a slow provider doesn't
// tie up a database connection.
#pragma once

#include "server/identity/login/password_service.h"
#include "server/identity/oidc/external_accounts.h"
#include "server/identity/oidc/group_roles.h"
#include "server/identity/oidc/oidc_login_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "shared/core/clock.h"
#include "shared/crypto/random_source.h"
#include "shared/outbound/oidc/provider.h"

#include <optional>

#include <QUrl>

namespace sb::services {

struct OidcLoginRules
{
    /// Address of this server's callback route, as registered at the provider.
    QString callbackUrl = {};
    /// Separated by spaces.
    QString scopes = {};
    /// The name of the claim that contains the person's groups.
    QString groupsClaim = {};
    /// The name of the claim that contains the person's SCIM externalId.
    QString externalIdClaim = {};
    AccountRules accounts = {};
};

/// Dependencies of OidcLogin. All must outlive it.
struct OidcLoginParts
{
    const UnitOfWork &unitOfWork;
    const FingerprintKey &fingerprints;
    const LoginThrottle &throttle;
    const PasswordService &passwords;
    const oidc::Provider &provider;
    crypto::RandomSource &random;
    const core::Clock &clock;
};

/// The provider's response, taken from the callback's query string.
struct ProviderResponse
{
    QString state = {};
    QString code = {};
    /// Set instead of the code if the provider refuses.
    QString error = {};
    QString errorDescription = {};
    /// The issuer, if the provider names it (RFC 9207).
    QString issuer = {};
    /// The browser's secret, from its cookie. May be empty.
    QByteArray browser = {};
};

/// Where the person's browser goes next.
struct LoginStep
{
    /// The provider's login page. Empty if the login has finished or failed.
    QUrl provider = {};
    std::optional<domain::LoginFault> fault = {};
    /// The program that started the login. Unset if the login is unknown.
    std::optional<domain::AskingProgram> program = {};
    /// The code for the program.
    QByteArray code = {};
    /// Secret for the browser's cookie. Only the browser that began a login can finish it.
    QByteArray browser = {};
    /// The ID token that the provider issued for the person who logged in.
    QByteArray idToken = {};
};

/// A person whom the identity provider has identified.
struct ProvenPerson
{
    ProvenUser user = {};
    /// The provider's ID of its own session. May be empty.
    QString providerSession = {};
};

class OidcLogin
{
public:
    OidcLogin(const OidcLoginParts &parts, OidcLoginRules rules);

    /// Whether an identity provider is configured.
    [[nodiscard]] bool isOn() const { return !m_parts.provider.settings().issuer.isEmpty(); }

    struct Identified
    {
        domain::ExternalPerson person = {};
        oidc::Tokens tokens = {};
    };

    /// Counts a login attempt. Returns false if the caller's address has made too many.
    [[nodiscard]] bool mayBegin(const domain::CallContext &call) const;
    /// Returns the provider's metadata, calling the provider unless it is cached.
    [[nodiscard]] core::Result<oidc::Metadata> fetchMetadata() const;
    /// Begins a login. `program` must have passed domain::checkProgram. `browser` is the secret
    /// that the browser got during an earlier login. If it is empty, a new one is generated.
    [[nodiscard]] LoginStep begin(const domain::CallContext &call,
                                  const domain::AskingProgram &program, const QByteArray &browser,
                                  const core::Result<oidc::Metadata> &metadata) const;

    /// Consumes the pending login for the provider's response. Returns its program, or a fault.
    [[nodiscard]] LoginStep resume(const domain::CallContext &call,
                                   const ProviderResponse &response) const;
    /// Calls the provider to exchange its code, and validates everything that it returns. The
    /// response must have passed `resume`.
    [[nodiscard]] core::Result<Identified> identify(const domain::CallContext &call,
                                                    const ProviderResponse &response) const;
    /// Finds or creates the account.
    [[nodiscard]] LoginStep finish(const domain::CallContext &call,
                                   const domain::AskingProgram &program,
                                   const core::Result<Identified> &identified) const;

    /// Verifies a login code for SessionService::open. Returns InvalidCredentials if the code is
    /// unknown, expired or used, or if the verifier is wrong.
    ///
    /// If an account with the person's email address already exists, they must enter its password
    /// once to link it. Without `password`, this returns Conflict at `/password`, and the code
    /// stays valid.
    [[nodiscard]] core::Result<ProvenPerson>
    prove(const domain::CallContext &call, const QByteArray &code, const QByteArray &verifier,
          const std::optional<core::SecretBytes> &password) const;

private:
    /// Adds missing claims from the provider's user info. If that request fails, so does the login,
    /// because the person's roles would otherwise be wrong.
    [[nodiscard]] core::Result<void> addUserInfo(QJsonObject &claims,
                                                 const core::SecretBytes &accessToken) const;
    [[nodiscard]] std::optional<domain::LoginFault> admit(const domain::CallContext &call,
                                                          const Identified &identified,
                                                          const domain::AskingProgram &program,
                                                          const QByteArray &code) const;
    /// Links the account if the password is right.
    [[nodiscard]] core::Result<void> link(const domain::CallContext &call,
                                          const storage::LoginCode &code,
                                          const core::SecretBytes &password) const;
    /// Returns a LastAdmin if the login can change who is an administrator.
    [[nodiscard]] std::optional<LastAdmin> lastAdminFor(storage::Transaction &tx) const;
    /// Updates the user's roles to match their groups.
    [[nodiscard]] std::vector<AuditEvent>
    followGroups(storage::Transaction &tx, const storage::LoginCode &login,
                 const std::optional<LastAdmin> &lastAdmin) const;
    [[nodiscard]] QByteArray randomText() const;

    OidcLoginParts m_parts;
    OidcLoginRules m_rules;
    ExternalAccounts m_accounts;
    GroupRoles m_groupRoles;
};

} // namespace sb::services
