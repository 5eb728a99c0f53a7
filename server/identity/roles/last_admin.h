// Protects the last administrators (invariant S9): the last enabled person who may grant roles
// globally, and the last one who holds all permissions. Only the latter can grant every role and
// repair every account. They could be lost by a change of an assignment, the account or a role.
#pragma once

#include "server/identity/roles/user_role_repository.h"
#include "shared/core/result.h"

namespace sb::services {

/// Create it before the change and call check() afterwards, in the same transaction.
class LastAdmin
{
public:
    /// Waits for all other changes of access rights to finish. Create it before locking any row, to
    /// prevent deadlocks.
    explicit LastAdmin(storage::Transaction &tx);

    /// Returns LastAdmin when there was such a person before the change but not after it.
    [[nodiscard]] core::Result<void> check() const;
    /// The same only for the right to grant roles. For an edit of a role, because a company may
    /// decide that no administrator approves requests.
    [[nodiscard]] core::Result<void> checkGranting() const;

private:
    storage::Transaction &m_tx;
    storage::user_roles::Holders m_before;
};

} // namespace sb::services
