#include "server/identity/roles/last_admin.h"

#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using storage::UserRoleRepository;

namespace {

UserRoleRepository::Holders holdersNow(storage::Transaction &tx, const UserRoleRepository &grants)
{
    return grants.holdersOf(tx, model::permissions::userRoleEdit, model::allPermissions());
}

UserRoleRepository::Holders lockAndLook(storage::Transaction &tx, const UserRoleRepository &grants)
{
    grants.lockChanges(tx);
    return holdersNow(tx, grants);
}

core::Result<void> checkGranters(const UserRoleRepository::Holders &before,
                                 const UserRoleRepository::Holders &now)
{
    if (!before.ofFirst || now.ofFirst)
        return {};
    return core::failure(
        core::ErrorCode::LastAdmin,
        u"Nobody could grant roles any more. First grant user_role.edit without a scope to another "
        "user."_s);
}

} // namespace

LastAdmin::LastAdmin(storage::Transaction &tx) : m_tx(tx), m_before(lockAndLook(tx, m_grants))
{}

core::Result<void> LastAdmin::checkGranting() const
{
    return checkGranters(m_before, holdersNow(m_tx, m_grants));
}

core::Result<void> LastAdmin::check() const
{
    const UserRoleRepository::Holders now = holdersNow(m_tx, m_grants);
    if (const auto granters = checkGranters(m_before, now); !granters)
        return granters;
    if (!m_before.ofAll || now.ofAll)
        return {};
    return core::failure(
        core::ErrorCode::LastAdmin,
        u"Nobody would have all permissions any more, so nobody could grant every role. First "
        "grant the role admin without a scope to another user."_s);
}

} // namespace sb::services
