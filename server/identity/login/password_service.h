// Passwords and second factors: the proof of a login, and the change of a password.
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
    /// Normalised e-mail addresses that may log in with a password. nullopt: all
    /// (SB_PASSWORD_LOGIN).
    std::optional<QStringList> onlyFor = {};
};

/// What a proven password is for.
enum class PasswordUse {
    Login,
    /// The owner links the account to an identity of the identity provider. Always possible.
    Link,
};

class PasswordService
{
public:
    explicit PasswordService(const PasswordParts &parts) : m_parts(parts) {}

    /// Proves a user for SessionService::open. Returns InvalidCredentials for every wrong
    /// combination, with the same timing. Returns LockedOut while the e-mail is locked for this
    /// client address, and RateLimited after too many attempts from it. Slow, because it hashes the
    /// password.
    ///
    /// `code` is the second factor, or empty. An account that has one needs it: without a code,
    /// this returns SecondFactorRequired, and with a wrong one InvalidCredentials at `/code`. Both
    /// only after a correct password. Such an account cannot be linked, which returns Conflict.
    [[nodiscard]] core::Result<ProvenUser>
    prove(const domain::CallContext &call, const QString &email, const core::SecretBytes &password,
          PasswordUse use = PasswordUse::Login, const core::SecretBytes &code = {}) const;

    /// Proves again that the caller is the owner of the account, for changes that a stolen session
    /// must not allow. `ProvenUser::confirm` must run in the transaction of the change. Returns the
    /// errors of `prove` about the password and the code, and WrongState for a login with the
    /// identity provider, which may have asked for more than a password. After five failures this
    /// session gets LockedOut, but no other session does. Slow, because it hashes the password.
    [[nodiscard]] core::Result<ProvenUser> proveAgain(const domain::CallContext &call,
                                                      const core::SecretBytes &password,
                                                      const core::SecretBytes &code) const;

    /// Changes the caller's password and ends all of the caller's sessions, including this one.
    /// Returns InvalidCredentials when `current` is wrong. After five wrong passwords this session
    /// gets LockedOut, but no other session does. Returns InvalidValue for an invalid new password.
    /// Slow, like `proveAgain`.
    [[nodiscard]] core::Result<void> change(const domain::CallContext &call,
                                            const core::SecretBytes &current,
                                            const core::SecretBytes &wanted,
                                            domain::PasswordStrength strength) const;

private:
    struct Account
    {
        std::optional<storage::UserWithPassword> stored = {};
        GuardedLogin counted = {};
    };

    struct Attempt
    {
        storage::UserWithPassword user = {};
        /// This attempt locked the session, unless the password is correct.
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
    /// `user` is the account, if it exists. The typed address is never recorded, because people
    /// also type passwords into that field.
    void recordRefusal(const domain::CallContext &call, const QString &email, const QString &kind,
                       const std::optional<QUuid> &user = {}) const;
    [[nodiscard]] core::Failure refuse(const domain::CallContext &call, const QString &email,
                                       PasswordUse use, const QString &kind,
                                       const std::optional<QUuid> &user = {}) const;
    void recordLocks(const domain::CallContext &call, const Account &account) const;

    PasswordParts m_parts;
};

} // namespace sb::services
