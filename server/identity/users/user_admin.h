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
    /// The generated password, which is shown only once. Otherwise empty.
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

    /// Adds a user without any role. `password` is only for persons, not for service accounts. A
    /// password is generated when it is missing. A person must change it at the first login,
    /// because the administrator has seen it. Returns InvalidValue for an invalid e-mail, name,
    /// kind or password, and Conflict when the e-mail is in use. Slow, because it hashes the
    /// password.
    [[nodiscard]] core::Result<AddedUser>
    add(const domain::CallContext &call, const api::User &user,
        const std::optional<core::SecretBytes> &password) const;
    /// Lists users, oldest first, or only the user with the given e-mail in any letter case.
    [[nodiscard]] core::Result<domain::Page<api::User>>
    list(const domain::PageRequest &page, const std::optional<QString> &email = {}) const;
    /// Returns NotFound for an unknown ID.
    [[nodiscard]] core::Result<api::User> get(const QUuid &id) const;
    /// Switches the account (AccountSwitch). One that SCIM has disabled stays disabled after this
    /// has disabled it, too. Returns NotFound, LastAdmin, or Escalation when the caller may not
    /// enable it (domain::checkMayTakeOver). Enabling returns WrongState while SCIM keeps the user
    /// out.
    [[nodiscard]] core::Result<api::AccessResponse> setEnabled(const domain::CallContext &call,
                                                               const QUuid &id, bool enabled) const;
    /// Sets a password that must be changed at the next login, and ends all sessions and tokens.
    /// Returns NotFound, WrongState for a service account and for a user who logs in with the
    /// identity provider, or Escalation (domain::checkMayTakeOver). Returns Forbidden for the
    /// caller's own password, which needs the current one. Slow, because it hashes the password.
    [[nodiscard]] core::Result<void> setPassword(const domain::CallContext &call, const QUuid &id,
                                                 const core::SecretBytes &password) const;
    /// Resets the counters of wrong passwords. Repeated calls have no effect. Returns NotFound.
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
