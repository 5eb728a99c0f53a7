// Login sessions. Every way to log in proves who a user is and opens the session here.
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
    /// Runs in the transaction that opens the session, while the user's row is locked. Returns
    /// whether the proof still holds: the password may have changed since it was verified. May
    /// write in `tx`. A retried transaction calls it again.
    std::function<bool(storage::Transaction &tx, const storage::UserWithPassword &now)> confirm =
        {};
    /// Returned if the proof no longer holds. By default, a text about the password.
    std::optional<core::Error> refusal = {};
    /// When the person proved their identity elsewhere. Empty for a password, which is proven now,
    /// and if the identity provider does not tell.
    std::optional<core::Timestamp> provenAt = {};
    /// Refresh token of the identity provider, encrypted. Empty if there is none.
    QByteArray refreshToken = {};
    /// Added to the audit event of the login.
    QJsonObject metadata = {};
};

struct OpenedSession
{
    /// The bearer of later calls.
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

    /// Opens a session. Returns InvalidCredentials, and audits it, when the proof no longer holds
    /// or the user is disabled. A user who must change the password gets a session that allows
    /// little else (see http::Route::duringPasswordChange).
    [[nodiscard]] core::Result<OpenedSession> open(const domain::CallContext &call,
                                                   const ProvenUser &user) const;
    /// Records that the caller has proven their identity again in this session. `user` is the
    /// proof. Returns its refusal if it no longer holds or belongs to somebody else.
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
