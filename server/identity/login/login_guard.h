// Counts wrong passwords per email address. The limit is low for each IP address but high for all
// IP addresses combined, so that an attacker can't easily lock out the owner.
#pragma once

#include "server/identity/login/login_counter_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// The limit for one client address, and for password changes in one session.
inline constexpr storage::LockRule lockRule{};

/// The limit on wrong authenticator codes. It applies separately to each IP address that the
/// account has logged in from, and to all other addresses combined. Trying a code requires the
/// password, so this strict limit can't lock out an owner who has kept their password secret.
inline constexpr storage::LockRule codeRule{.attempts = 20, .lockSeconds = 24 * 3600};

struct GuardedLogin
{
    /// Seconds until an existing lock ends. If this is set, the attempt wasn't counted.
    std::optional<int> lockedSeconds = {};
    /// Whether this attempt locked the account for its own client address (`locksAddress`), or for
    /// all addresses that the account has never logged in from (`locksStrangers`).
    bool locksAddress = false;
    bool locksStrangers = false;
};

class LoginGuard
{
public:
    /// `fingerprints` must outlive this object. After `maxFailures` wrong passwords within an hour,
    /// an account is locked for all addresses that it has never logged in from.
    LoginGuard(const FingerprintKey &fingerprints, int maxFailures)
        : m_fingerprints(fingerprints), m_everywhere{.attempts = maxFailures, .countSeconds = 3600}
    {}

    /// Counts an attempt before the password is verified. It works the same for unknown accounts.
    [[nodiscard]] GuardedLogin count(storage::Transaction &tx, const QString &email,
                                     const QString &address) const;
    /// Counts an authenticator code after the password was accepted, but before the code is
    /// verified. Each IP address that the account has logged in from has its own count.
    [[nodiscard]] storage::CountedLogin countCode(storage::Transaction &tx, const QString &email,
                                                  const QString &address) const;
    /// These undo `count` and `countCode` for an attempt that wasn't a failure, because the code
    /// hadn't been entered yet or couldn't be verified.
    void takeBack(storage::Transaction &tx, const QString &email, const QString &address) const;
    void takeBackCode(storage::Transaction &tx, const QString &email, const QString &address) const;
    /// Resets the counters after a successful login.
    void succeeded(storage::Transaction &tx, const QString &email, const QString &address) const;
    /// Forgets the account's earlier logins from all other IP addresses, so that those addresses
    /// count as new again. Use this when logging in starts to require more proof than those logins
    /// gave.
    void distrustOthers(storage::Transaction &tx, const QString &email,
                        const QString &address) const;

private:
    const FingerprintKey &m_fingerprints;
    storage::LockRule m_everywhere;
};

/// Uncounts an attempt that turned out not to be a failure, by running `undo(tx)` in its own
/// transaction.
template <typename Undo>
void takeBackAttempt(const UnitOfWork &unitOfWork, const domain::CallContext &call,
                     const Undo &undo)
{
    // The result can be ignored, because this write never returns an error.
    (void)unitOfWork.write(call, [&](storage::Transaction &tx) -> core::Result<Unaudited<bool>> {
        undo(tx);
        return Unaudited<bool>{AuditExemption::LoginCounters, true};
    });
}

} // namespace sb::services
