#include "server/identity/roles/grant_parts.h"

#include "server/identity/roles/role_repository.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/common/scope_match.h"
#include "server/projects/project_repository.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

core::Result<api::Scope> grantedScope(const api::Scope &wanted)
{
    auto scope = domain::checkScope(wanted, u"/scope"_s);
    if (!scope)
        return failure(scope);
    if (auto faults = domain::validateVisibleScope(*scope, {}, u"/scope"_s); !faults.empty())
        return failure(core::Error{.code = ErrorCode::InvalidValue, .details = std::move(faults)});
    return std::move(*scope);
}

core::Result<api::Role> grantedRole(storage::Transaction &tx, const domain::Caller &actor,
                                    const QUuid &roleId, const api::Scope &scope,
                                    const std::optional<core::Timestamp> &endsAt)
{
    auto role = storage::roles::findForUpdate(tx, roleId);
    if (!role)
        return failure(ErrorCode::InvalidValue, u"There is no role with this ID."_s, u"/role_id"_s);
    if (const auto project = scope.find(u"project_id"_s); project != scope.end()) {
        const auto id = core::uuidFromText(project->second);
        if (!id || !storage::projects::find(tx, *id))
            return failure(ErrorCode::InvalidValue, u"There is no project with this ID."_s,
                           u"/scope/project_id"_s);
    }
    QStringList powers = role->permissions;
    if (storage::roles::useOf(tx, roleId).isForEmergencies)
        powers.append(model::permissions::secretApprove);
    if (const auto held = domain::checkNoEscalation(actor, powers); !held)
        return failure(held);
    powers.append(model::permissions::userRoleEdit);
    if (const auto lasts = domain::checkLasts(actor, powers, endsAt); !lasts)
        return failure(lasts);
    return std::move(*role);
}

} // namespace sb::services
