#include "server/services/account_takeover.h"

#include "server/domain/permission_rules.h"
#include "server/storage/scim_user_repository.h"
#include "server/storage/user_role_repository.h"

namespace sb::services {

core::Result<void> checkMayTakeOver(storage::Transaction &tx, const domain::Identity &taker,
                                    const QUuid &userId)
{
    return domain::checkMayTakeOver(
        taker,
        {.permissions = storage::UserRoleRepository().powersOf(tx, userId),
         .followsGroups = storage::ScimUserRepository().findByAccount(tx, userId).has_value()});
}

} // namespace sb::services
