// Verifies passwords and second factors for logins, and changes passwords.
#pragma once

#include "server/identity/login/failed_attempts.h"
#include "server/identity/login/login_guard.h"
#include "server/identity/login/login_throttle.h"
#include "server/identity/login/password_rules.h"
#include "server/identity/login/session_service.h"
#include "server/identity/second_factor/second_factor_check.h"

namespace sb::services {

/// Dependencies of PasswordService. All must outlive it.
struct PasswordParts
{
    const UnitOfWork &unitOfWork;
    const FingerprintKey &fingerprints;
    const FailedAttempts &failedAttempts;
    const LoginThrottle &throttle;
    const LoginGuard &guard;
    const SecondFactorCheck &secondFactors;
    domain::PasswordLogins logins = {};
};

/// Why a password is being verified.
enum class PasswordUse {
    Login,
    /// The owner is linking the account to their identity at the identity provider. This is allowed
    /// even if password login is restricted.
    Link,
};

class PasswordService
{
public:
    explicit PasswordService(const PasswordParts &parts) : m_parts(parts) {}

    /// Verifies a user's credentials for SessionService::open. Returns InvalidCredentials for any
    /// wrong combination, always with the same timing. Returns LockedOut while the account is
    /// locked for this client address, and RateLimited after too many attempts from that address.
    /// Slow, because it hashes the password.
    ///
    /// `code` is the second factor, and may be empty. If the account has a second factor, a missing
    /// code returns SecondFactorRequired, and a wrong one returns InvalidCredentials at `/code`.
    /// Both errors are only returned after a correct password. An account with a second factor
    /// can't be linked, and trying to returns Conflict.
    [[nodiscard]] core::Result<ProvenUser>
    prove(const domain::CallContext &call, const QString &email, const core::SecretBytes &password,
          PasswordUse use = PasswordUse::Login, const core::SecretBytes &code = {}) const;

    /// Reauthenticates the caller before a change that must not be possible with a stolen session.
    /// `ProvenUser::confirm` must run in the same transaction as the change. Returns the same
    /// password and code errors as `prove`. Returns WrongState if the caller logged in with the
    /// identity provider, which may have required more than a password. After five failures this
    /// session gets LockedOut, but other sessions are unaffected. Slow, because it hashes the
    /// password.
    [[nodiscard]] core::Result<ProvenUser> proveAgain(const domain::CallContext &call,
                                                      const core::SecretBytes &password,
                                                      const core::SecretBytes &code) const;

    /// Changes the caller's password, revokes their API tokens and ends all of their sessions,
    /// including this one. Returns InvalidCredentials when `current` is wrong. After five wrong
    /// passwords this session gets LockedOut, but no other session does. Returns InvalidValue for
    /// an invalid new password. Slow, like `proveAgain`.
    [[nodiscard]] core::Result<void> change(const domain::CallContext &call,
                                            const core::SecretBytes &current,
                                            const core::SecretBytes &wanted) const;

private:
    struct Account
    {
        std::optional<storage::UserWithPassword> stored = {};
        bool isLinked = false;
        GuardedLogin counted = {};
    };

    struct Attempt
    {
        storage::UserWithPassword user = {};
        /// This attempt reached the limit, so the session is locked unless the password turns out
        /// to be correct.
        bool isLocking = false;
    };

    [[nodiscard]] core::Result<Account> countLogin(const domain::CallContext &call,
                                                   const QString &email) const;
    [[nodiscard]] core::Result<Attempt> countChange(const domain::CallContext &call) const;
    [[nodiscard]] core::Result<ProvenUser> proven(const domain::CallContext &call,
                                                  const Account &account, PasswordUse use,
                                                  const core::SecretBytes &code) const;
    /// Counts and checks a second factor.
    [[nodiscard]] core::Result<RightCode> checkCode(const domain::CallContext &call,
                                                    const api::User &user,
                                                    const core::SecretBytes &code) const;
    /// Audits a refused login. `user` is the account, if it exists. The address that was typed is
    /// never recorded, because people sometimes type their password into that field.
    void recordRefusal(const domain::CallContext &call, const QString &email, const QString &kind,
                       const std::optional<QUuid> &user = {}) const;
    [[nodiscard]] core::Failure refuse(const domain::CallContext &call, const QString &email,
                                       PasswordUse use, const QString &kind,
                                       const std::optional<QUuid> &user = {}) const;
    void recordLocks(const domain::CallContext &call, const Account &account) const;

    PasswordParts m_parts;
};

} // namespace sb::services
