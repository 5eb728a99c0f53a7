#include "server/identity/users/account_takeover.h"

#include "server/identity/roles/user_role_repository.h"
#include "server/identity/scim/scim_user_repository.h"
#include "server/platform/common/permission_rules.h"

namespace sb::services {

core::Result<void> checkMayTakeOver(storage::Transaction &tx, const domain::Caller &taker,
                                    const QUuid &userId)
{
    return domain::checkMayTakeOver(
        taker, {.permissions = storage::user_roles::powersOf(tx, userId),
                .followsGroups = storage::scim_users::findByAccount(tx, userId).has_value()});
}

} // namespace sb::services
