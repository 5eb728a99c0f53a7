// Administration of users and service accounts.
#pragma once

#include "server/identity/roles/access_results.h"
#include "server/identity/users/account_switch.h"
#include "server/identity/users/user_service.h"
#include "server/platform/transactions/fingerprint_key.h"

#include <optional>

namespace sb::services {

struct AddedUser
{
    api::User user = {};
    /// The generated password, which is shown only once. Empty if none was generated.
    core::SecretBytes madePassword = {};
};

class UserAdmin
{
public:
    /// All arguments must outlive this object.
    UserAdmin(const UnitOfWork &unitOfWork, crypto::RandomSource &random,
              const FingerprintKey &fingerprints, RequestEnder endRequests)
        : m_unitOfWork(unitOfWork), m_random(random), m_fingerprints(fingerprints),
          m_making(unitOfWork), m_switch(std::move(endRequests))
    {}

    /// Adds a user without any roles. `password` is only for people, not service accounts. If a
    /// person's password is missing, one is generated. Either way, the person must change it at
    /// their first login, because the administrator has seen it. Returns InvalidValue for an
    /// invalid email address, name, kind or password, and Conflict if the address is in use. Slow,
    /// because it hashes the password.
    [[nodiscard]] core::Result<AddedUser>
    add(const domain::CallContext &call, const api::User &user,
        const std::optional<core::SecretBytes> &password) const;
    /// Lists users, oldest first. If `email` is given, returns only the user with that address,
    /// ignoring case.
    [[nodiscard]] core::Result<domain::Page<api::User>>
    list(const domain::PageRequest &page, const std::optional<QString> &email = {}) const;
    /// Returns NotFound for an unknown ID.
    [[nodiscard]] core::Result<api::User> get(const QUuid &id) const;
    /// Enables or disables the account (AccountSwitch). Disabling an account that SCIM has already
    /// disabled prevents SCIM from re-enabling it. Returns NotFound, LastAdmin, or Escalation if
    /// the caller may not enable the account (domain::checkMayTakeOver). Enabling returns
    /// WrongState while SCIM blocks the user.
    [[nodiscard]] core::Result<api::AccessResponse> setEnabled(const domain::CallContext &call,
                                                               const QUuid &id, bool enabled) const;
    /// Sets a password that must be changed at the next login, and ends all of the user's sessions
    /// and tokens. Returns NotFound for an unknown user, WrongState for a service account or a user
    /// who logs in with the identity provider, and Escalation if domain::checkMayTakeOver fails.
    /// Returns Forbidden for the caller's own account, because changing your own password requires
    /// the current one. Slow, because it hashes the password.
    [[nodiscard]] core::Result<void> setPassword(const domain::CallContext &call, const QUuid &id,
                                                 const core::SecretBytes &password) const;
    /// Resets the user's wrong-password counters. Repeated calls have no effect. Returns NotFound
    /// for an unknown user.
    [[nodiscard]] core::Result<void> unlock(const domain::CallContext &call, const QUuid &id) const;

private:
    [[nodiscard]] domain::Page<api::User> found(storage::Transaction &tx,
                                                const domain::PageRequest &page,
                                                const std::optional<QString> &email) const;
    /// Sets `lockedUntil` of these users.
    void addLocks(storage::Transaction &tx, std::vector<api::User> &users) const;

    const UnitOfWork &m_unitOfWork;
    crypto::RandomSource &m_random;
    const FingerprintKey &m_fingerprints;
    UserService m_making;
    AccountSwitch m_switch;
};

} // namespace sb::services
