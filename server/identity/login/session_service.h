// Manages login sessions. Every login method first proves who the user is, and then opens the
// session here.
#pragma once

#include "server/identity/users/user_repository.h"
#include "server/platform/crypto/jwt.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/core/clock.h"
#include "shared/core/secret_bytes.h"

#include <chrono>
#include <functional>
#include <optional>

#include <QJsonObject>

namespace sb::services {

/// A user who has proven their identity, for example with a password.
struct ProvenUser
{
    QUuid id = {};
    /// Returns whether the proof is still valid, since the password may have changed after it was
    /// verified. Runs in the transaction that opens the session, with the user's row locked, and
    /// may write to `tx`. It is called again if the transaction is retried.
    std::function<bool(storage::Transaction &tx, const storage::UserWithPassword &now)> confirm =
        {};
    /// The error to return if the proof is no longer valid. Defaults to a message about the
    /// password.
    std::optional<core::Error> refusal = {};
    /// When the person authenticated at the identity provider. Empty if the provider doesn't report
    /// it. Also empty for a password login, where the proof was given just now.
    std::optional<core::Timestamp> provenAt = {};
    /// Refresh token of the identity provider, encrypted. Empty if there is none.
    QByteArray refreshToken = {};
    /// Added to the audit event of the login.
    QJsonObject metadata = {};
};

struct OpenedSession
{
    /// The bearer token for later calls.
    core::SecretBytes token = {};
    core::Timestamp expiresAt = {};
    api::User user = {};
};

class SessionService
{
public:
    /// The references must outlive this object. A session lasts for `lifetime`.
    SessionService(const UnitOfWork &unitOfWork, const crypto::Jwt &jwt, const core::Clock &clock,
                   std::chrono::seconds lifetime)
        : m_unitOfWork(unitOfWork), m_jwt(jwt), m_clock(clock), m_lifetime(lifetime)
    {}

    /// Opens a session. Returns and audits InvalidCredentials if the proof is no longer valid or
    /// the user is disabled. A user who must change their password gets a session that allows
    /// little else (see http::Route::duringPasswordChange).
    [[nodiscard]] core::Result<OpenedSession> open(const domain::CallContext &call,
                                                   const ProvenUser &user) const;
    /// Records that the caller has reauthenticated in this session, with `user` as the proof.
    /// Returns `user.refusal` if the proof is no longer valid or belongs to someone else.
    [[nodiscard]] core::Result<void> renew(const domain::CallContext &call,
                                           const ProvenUser &user) const;
    /// Ends the caller's session. Repeated calls have no effect.
    [[nodiscard]] core::Result<void> end(const domain::CallContext &call) const;

private:
    const UnitOfWork &m_unitOfWork;
    const crypto::Jwt &m_jwt;
    const core::Clock &m_clock;
    std::chrono::seconds m_lifetime;
};

} // namespace sb::services
