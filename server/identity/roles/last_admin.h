// Protects the last administrators (invariant S9): the last enabled person who may grant roles
// globally, and the last one who holds all permissions. Only the latter can grant every role and
// repair every account. Either could be lost by changing a grant, an account or a role.
#pragma once

#include "server/identity/roles/user_role_repository.h"
#include "shared/core/result.h"

namespace sb::services {

/// Create it before the change and call check() afterwards, in the same transaction.
class LastAdmin
{
public:
    /// Waits for all other changes of access rights to finish. To prevent deadlocks, construct this
    /// object before locking any row.
    explicit LastAdmin(storage::Transaction &tx);

    /// Returns the LastAdmin error if there was an administrator of either kind before the change,
    /// but isn't anymore.
    [[nodiscard]] core::Result<void> check() const;
    /// Like `check`, but only requires that someone can still grant roles. This is used when
    /// editing a role: a company may decide that administrators shouldn't approve requests, and
    /// then nobody holds all permissions.
    [[nodiscard]] core::Result<void> checkGranting() const;

private:
    storage::Transaction &m_tx;
    storage::user_roles::Holders m_before;
};

} // namespace sb::services
