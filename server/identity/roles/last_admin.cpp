#include "server/identity/roles/last_admin.h"

#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

storage::user_roles::Holders holdersNow(storage::Transaction &tx)
{
    return storage::user_roles::holdersOf(tx, model::permissions::userRoleEdit,
                                          model::allPermissions());
}

storage::user_roles::Holders lockAndReadHolders(storage::Transaction &tx)
{
    storage::user_roles::lockChanges(tx);
    return holdersNow(tx);
}

core::Result<void> checkGranters(const storage::user_roles::Holders &before,
                                 const storage::user_roles::Holders &now)
{
    if (!before.ofFirst || now.ofFirst)
        return {};
    return core::failure(core::ErrorCode::LastAdmin,
                         u"No one would be able to grant roles after this change. First, grant "
                         u"another user user_role.edit without a scope."_s);
}

} // namespace

LastAdmin::LastAdmin(storage::Transaction &tx) : m_tx(tx), m_before(lockAndReadHolders(tx))
{}

core::Result<void> LastAdmin::checkGranting() const
{
    return checkGranters(m_before, holdersNow(m_tx));
}

core::Result<void> LastAdmin::check() const
{
    const storage::user_roles::Holders now = holdersNow(m_tx);
    if (const auto granters = checkGranters(m_before, now); !granters)
        return granters;
    if (!m_before.ofAll || now.ofAll)
        return {};
    return core::failure(
        core::ErrorCode::LastAdmin,
        u"After this change, no one would have all permissions and be able to grant every role. "
        u"First, grant another user the admin role without a scope."_s);
}

} // namespace sb::services
