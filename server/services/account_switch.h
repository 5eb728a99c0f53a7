// Enables and disables accounts, with everything that ends at that moment.
#pragma once

#include "server/services/last_admin.h"
#include "server/services/request_stop.h"
#include "server/storage/api_token_repository.h"
#include "server/storage/scim_user_repository.h"
#include "server/storage/session_repository.h"
#include "server/storage/user_repository.h"

#include <vector>

namespace sb::services {

/// SCIM enables only accounts that it has disabled itself.
enum class SwitchedBy { Administrator, Scim };

class AccountSwitch
{
public:
    /// Disabling ends the user's sessions, tokens and links, and stops approved requests
    /// (RequestStop). Enabling does not restore them. The caller holds the lock of the user's row
    /// and writes the events in the same transaction. Returns LastAdmin, and the caller rolls back.
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    turn(storage::Transaction &tx, const api::User &user, bool enabled, const LastAdmin &lastAdmin,
         SwitchedBy by = SwitchedBy::Administrator) const;

private:
    storage::UserRepository m_users;
    storage::SessionRepository m_sessions;
    storage::ApiTokenRepository m_tokens;
    storage::ScimUserRepository m_scimUsers;
    RequestStop m_stop;
};

} // namespace sb::services
