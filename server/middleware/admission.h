// The checks that run before a request reaches its handler: credential, permission and query
// parameters.
#pragma once

#include "server/identity/login/authentication.h"
#include "server/identity/scim/scim_tokens.h"
#include "server/middleware/client_address.h"
#include "server/platform/http/dispatcher.h"
#include "server/platform/http/request.h"
#include "server/platform/http/session_cookie.h"

#include <atomic>

namespace sb::middleware {

/// Use of agents' client certificates: ignored, checked if sent, or required. A checked certificate
/// must be valid and name the agent in the path.
enum class AgentCertificates { Ignored, Optional, Required };

struct AdmissionRules
{
    TrustedProxies proxies = {};
    /// Allows the query parameter `user_id` in place of a credential (SB_ALLOW_USER_ID_PARAM). For
    /// development only.
    bool allowUserId = false;
    AgentCertificates agentCertificates = AgentCertificates::Ignored;
    /// The maximum login age for routes with `needsFreshLogin`. If 0, any login is accepted.
    std::int64_t freshLoginSeconds = 0;
    http::SessionCookie cookie = {};
};

class Admission
{
public:
    /// The references must outlive this object.
    Admission(const services::Authentication &authentication,
              const services::ScimTokens &scimTokens, AdmissionRules rules)
        : m_authentication(authentication), m_scimTokens(scimTokens), m_rules(std::move(rules))
    {}

    /// Sets the caller's address and identity in `request.call`. Returns an error if the caller may
    /// not use the route. Does not need the body.
    [[nodiscard]] core::Result<void> admit(http::Request &request) const;
    /// Like `admit`, but without requiring a fresh login. Use it for calls whose changes won't be
    /// saved.
    [[nodiscard]] core::Result<void> authenticate(http::Request &request) const;
    /// Checks whether the caller that is already set in `request.call` may use the route.
    [[nodiscard]] static core::Result<void> checkActor(const http::Request &request);
    /// Identifies who sent the request without using the database, so it can't determine the owner
    /// of an API token.
    [[nodiscard]] http::Sender senderOf(const http::Request &request) const;

private:
    void warnOfUnknownProxy(const http::Request &request) const;
    [[nodiscard]] core::Result<void> checkFreshLogin(const http::Request &request) const;
    [[nodiscard]] bool hasAcceptableCertificate(const http::Request &request,
                                                const QUuid &agentId) const;
    [[nodiscard]] core::Result<domain::Caller> identify(const http::Request &request) const;
    [[nodiscard]] core::Result<domain::Caller> identifyAgent(const http::Request &request) const;
    [[nodiscard]] core::Result<domain::Caller> identifyUser(const http::Request &request) const;
    [[nodiscard]] core::Result<domain::Caller> identifyScim(const http::Request &request) const;

    const services::Authentication &m_authentication;
    const services::ScimTokens &m_scimTokens;
    AdmissionRules m_rules;
    mutable std::atomic_flag m_hasWarned;
};

} // namespace sb::middleware
