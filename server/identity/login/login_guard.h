// Counts wrong passwords per e-mail address. The limit is low for each client address and high for
// all addresses together. So an attacker cannot easily lock out the owner.
#pragma once

#include "server/identity/login/login_counter_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// Limit for one client address, and for one session that changes its password.
inline constexpr storage::LockRule lockRule{};

/// Limit for wrong codes of an authenticator app, from one known address or from all new addresses
/// together. Only somebody who knows the password can try one, so a strict limit locks out no owner
/// who has kept it secret.
inline constexpr storage::LockRule codeRule{.attempts = 20, .lockSeconds = 24 * 3600};

struct GuardedLogin
{
    /// Seconds until an existing lock ends. The attempt was then not counted.
    std::optional<int> lockedSeconds = {};
    /// Whether this attempt locked the e-mail for its client address. `locksStrangers` is a lock
    /// for all client addresses from which this e-mail has never logged in.
    bool locksAddress = false;
    bool locksStrangers = false;
};

class LoginGuard
{
public:
    /// `fingerprints` must outlive this object. `maxFailures` wrong passwords within an hour lock
    /// an e-mail for all addresses from which it has never logged in.
    LoginGuard(const FingerprintKey &fingerprints, int maxFailures)
        : m_fingerprints(fingerprints), m_everywhere{.attempts = maxFailures, .countSeconds = 3600}
    {}

    /// Counts an attempt before the password is verified. It works the same for unknown accounts.
    [[nodiscard]] GuardedLogin count(storage::Transaction &tx, const QString &email,
                                     const QString &address) const;
    /// Counts a code of an authenticator app before it is verified, after a correct password.
    /// Each address with an earlier login has a count of its own.
    [[nodiscard]] storage::CountedLogin countCode(storage::Transaction &tx, const QString &email,
                                                  const QString &address) const;
    /// Take back an attempt of `count` or `countCode` that was no failure: the code was still
    /// missing, or nobody could verify it.
    void takeBack(storage::Transaction &tx, const QString &email, const QString &address) const;
    void takeBackCode(storage::Transaction &tx, const QString &email, const QString &address) const;
    /// Resets the counters after a successful login.
    void succeeded(storage::Transaction &tx, const QString &email, const QString &address) const;
    /// Treats all other addresses as new, because logins from there needed less than from now on.
    void distrustOthers(storage::Transaction &tx, const QString &email,
                        const QString &address) const;

private:
    const FingerprintKey &m_fingerprints;
    storage::LockRule m_everywhere;
};

/// For an attempt that was no failure. `undo(tx)` lowers its counters.
template <typename Undo>
void takeBackAttempt(const UnitOfWork &unitOfWork, const domain::CallContext &call,
                     const Undo &undo)
{
    // This write cannot be rejected.
    (void)unitOfWork.write(call, [&](storage::Transaction &tx) -> core::Result<Unaudited<bool>> {
        undo(tx);
        return Unaudited<bool>{AuditExemption::LoginCounters, true};
    });
}

} // namespace sb::services
