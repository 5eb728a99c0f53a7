#include "server/identity/oidc/group_role_admin.h"

#include "server/identity/roles/grant_parts.h"
#include "server/identity/roles/workflow_ability_repository.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

constexpr qsizetype maxGroupLength = 500;

AuditEvent groupRoleEvent(const QString &action, const api::GroupRole &role)
{
    QJsonObject scope;
    for (const auto &[key, value] : role.scope)
        scope.insert(key, value);
    return {.action = action,
            .resource = u"group_role:"_s + core::toText(role.id),
            .metadata = {{u"group_name"_s, role.group},
                         {u"role_id"_s, core::toText(role.roleId)},
                         {u"scope"_s, scope}}};
}

/// Validates a group name. These names come from the provider and are compared exactly, so they
/// don't need any stricter rules.
Result<void> checkGroup(const QString &group)
{
    if (group.trimmed().isEmpty() || domain::characterCount(group) > maxGroupLength ||
        domain::containsControlCharacter(group))
        return failure(ErrorCode::InvalidValue,
                       u"must be 1 to 500 characters, with no control characters"_s,
                       u"/group_name"_s);
    return {};
}

} // namespace

Result<api::GroupRoleResponse> GroupRoleAdmin::add(const domain::CallContext &call,
                                                   const api::GroupRole &wanted) const
{
    if (const auto fit = checkGroup(wanted.group); !fit)
        return failure(fit);
    const auto scope = grantedScope(wanted.scope);
    if (!scope)
        return failure(scope);
    const api::GroupRole made{.id = QUuid::createUuid(),
                              .group = wanted.group,
                              .roleId = wanted.roleId,
                              .scope = *scope,
                              .createdBy = call.actor.actor()};
    using Written = MaybeAudited<api::GroupRoleResponse>;
    const auto added = [&](Transaction &tx) -> Result<Written> {
        const LastAdmin lastAdmin(tx);
        const auto actor = currentActor(tx, call, model::permissions::userRoleEdit);
        if (!actor)
            return failure(actor);
        const auto role = grantedRole(tx, *actor, made.roleId, made.scope);
        if (!role)
            return failure(role);
        const AccessResults results(tx, call);
        if (!storage::group_roles::insert(tx, made))
            return Written{.value = results.granted(
                               storage::group_roles::findSame(tx, made).value(), *role, false)};
        std::vector<AuditEvent> events = m_effects.apply(tx, std::nullopt, lastAdmin);
        events.insert(events.begin(), groupRoleEvent(u"group_role.create"_s, made));
        return Written{
            .value = results.granted(storage::group_roles::find(tx, made.id).value(), *role, true),
            .events = std::move(events)};
    };
    return domain::namesPlace(made.scope) ? m_unitOfWork.writeRules(call, added)
                                          : m_unitOfWork.write(call, added);
}

domain::Page<api::GroupRole> GroupRoleAdmin::list(const domain::PageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) {
        auto grants = storage::group_roles::list(tx, page);
        storage::addWorkflowAbilities(tx, grants.items, &api::GroupRole::roleId);
        return grants;
    });
}

Result<api::AccessResponse> GroupRoleAdmin::remove(const domain::CallContext &call,
                                                   const QUuid &id) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::AccessResponse>> {
        const LastAdmin lastAdmin(tx);
        if (const auto actor = currentActor(tx, call, model::permissions::userRoleEdit); !actor)
            return failure(actor);
        const auto role = storage::group_roles::find(tx, id);
        if (!role || !storage::group_roles::remove(tx, id))
            return notFound(u"group role");
        std::vector<AuditEvent> events = m_effects.apply(tx, std::nullopt, lastAdmin);
        events.insert(events.begin(), groupRoleEvent(u"group_role.delete"_s, *role));
        return Audited<api::AccessResponse>(
            responseToRemoval(tx, call,
                              [&](const AccessResults &now) { return now.revoked(*role); }),
            std::move(events));
    });
}

} // namespace sb::services
