#pragma once

#include "server/platform/http/session_cookie.h"

#include <QString>

namespace sb::services {
class GrantAdmin;
class GroupRoleAdmin;
class IdentityAdmin;
class InvitationAdmin;
class InvitationLinks;
class OidcLogin;
class OidcLogout;
class PasswordService;
class RemovalAdvice;
class RoleAdmin;
class ScimGroups;
class ScimTokens;
class ScimUsers;
class SecondFactorAdmin;
class SecurityKeys;
class SessionAdmin;
class SessionService;
class TokenAdmin;
class TrustAdmin;
class TrustLogin;
class UserAdmin;
class UserDetailsAdmin;
} // namespace sb::services

namespace sb::handlers {

class Routes;

/// The login options that the server advertises.
struct LoginOffer
{
    /// The identity provider's display name.
    QString providerName = {};
    /// The server's public URL. Empty if it isn't configured.
    QString publicUrl = {};
    /// Whether everybody can use a password.
    bool hasPasswords = true;
    http::SessionCookie cookie = {};
};

void addLoginRoutes(Routes &routes, const services::PasswordService &passwords,
                    const services::SessionService &sessions, const http::SessionCookie &cookie);
void addTokenRoutes(Routes &routes, const services::TokenAdmin &tokens);
void addTrustRoutes(Routes &routes, const services::TrustAdmin &trusts,
                    const services::TrustLogin &logins);
void addSessionRoutes(Routes &routes, const services::SessionAdmin &sessions);
void addSecondFactorRoutes(Routes &routes, const services::SecondFactorAdmin &factors);
void addSecurityKeyRoutes(Routes &routes, const services::SecurityKeys &keys);
void addOidcLoginRoutes(Routes &routes, const services::OidcLogin &logins,
                        const services::SessionService &sessions, const LoginOffer &offer);
void addOidcLogoutRoutes(Routes &routes, const services::OidcLogin &logins,
                         const services::OidcLogout &logouts, const LoginOffer &offer);
void addUserIdentityRoutes(Routes &routes, const services::IdentityAdmin &identities,
                           const services::RemovalAdvice &advice);
void addGroupRoleRoutes(Routes &routes, const services::GroupRoleAdmin &roles,
                        const services::RemovalAdvice &advice);
void addUserRoutes(Routes &routes, const services::UserAdmin &users,
                   const services::UserDetailsAdmin &details,
                   const services::IdentityAdmin &identities,
                   const services::RemovalAdvice &advice);
void addInvitationRoutes(Routes &routes, const services::InvitationAdmin &invitations,
                         const services::InvitationLinks &links);
void addRoleRoutes(Routes &routes, const services::RoleAdmin &roles,
                   const services::RemovalAdvice &advice);
void addGrantRoutes(Routes &routes, const services::GrantAdmin &grants,
                    const services::RemovalAdvice &advice);
void addScimTokenRoutes(Routes &routes, const services::ScimTokens &tokens);
/// `server` is SB_PUBLIC_URL, or empty.
void addScimRoutes(Routes &routes, const services::ScimUsers &users,
                   const services::ScimGroups &groups, const QString &server);

} // namespace sb::handlers
