#include "server/identity/roles/role_admin.h"

#include "server/identity/oidc/group_role_repository.h"
#include "server/identity/roles/grant_audit.h"
#include "server/identity/roles/last_admin.h"
#include "server/identity/roles/role_repository.h"
#include "server/identity/roles/workflow_ability_repository.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/transactions/change_record.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QStringList without(const QStringList &all, const QStringList &some)
{
    QStringList rest;
    for (const QString &one : all) {
        if (!some.contains(one))
            rest.append(one);
    }
    return rest;
}

QJsonObject recordOf(const QString &name, const QStringList &permissions)
{
    return {{u"name"_s, name}, {u"permissions"_s, QJsonArray::fromStringList(permissions)}};
}

Result<void> checkUnused(const api::Role &role, const storage::RoleUse &use)
{
    if (role.isSystem)
        return failure(ErrorCode::WrongState,
                       u"System roles cannot be deleted. Edit the role's permissions instead."_s);
    if (!use.workflow.isEmpty())
        return failure(
            ErrorCode::Conflict,
            u"The workflow %1 requires approval from this role. Change the workflow first."_s.arg(
                core::quoted(use.workflow)));
    if (use.byOpenRequest)
        return failure(ErrorCode::Conflict, u"An open request requires approval from this role. "
                                            u"Wait until the request is approved or rejected."_s);
    if (!use.emergencyWorkflow.isEmpty())
        return failure(
            ErrorCode::Conflict,
            u"This is the emergency role for the workflow %1. Change the workflow first."_s.arg(
                core::quoted(use.emergencyWorkflow)));
    if (use.isForEmergencies)
        return failure(ErrorCode::Conflict, u"This is the emergency role for an open request. Wait "
                                            u"until the request is approved or rejected."_s);
    if (use.byOpenReview)
        return failure(ErrorCode::Conflict, u"Approvers with this role still need to review an "
                                            u"emergency approval. Complete that review first."_s);
    return {};
}

} // namespace

Result<api::Role> RoleAdmin::add(const domain::CallContext &call, const api::Role &wanted) const
{
    const auto name = domain::checkName(wanted.name, u"/name"_s);
    if (!name)
        return failure(name);
    const auto description = domain::checkDescription(wanted.description, u"/description"_s);
    if (!description)
        return failure(description);
    if (const auto known = domain::checkPermissionList(wanted.permissions, u"/permissions"_s);
        !known)
        return failure(known);

    const QUuid id = QUuid::createUuid();
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::Role>> {
        if (const auto held = domain::checkNoEscalation(call.actor, wanted.permissions); !held)
            return failure(held);
        if (!storage::roles::insert(tx, {.id = id,
                                         .name = *name,
                                         .description = *description,
                                         .permissions = wanted.permissions}))
            return failure(ErrorCode::Conflict,
                           u"A role named %1 already exists."_s.arg(core::quoted(*name)),
                           u"/name"_s);
        return Audited<api::Role>(storage::roles::find(tx, id).value(),
                                  AuditEvent{.action = u"role.create"_s,
                                             .resource = roleResource(id),
                                             .metadata = recordOf(*name, wanted.permissions)});
    });
}

Result<api::Role> RoleAdmin::get(const domain::CallContext &call, const QUuid &id) const
{
    const bool seesHolders = domain::maySeeGrants(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::Role> {
        auto role = storage::roles::find(tx, id);
        if (!role)
            return notFound(u"role");
        if (seesHolders)
            storage::roles::countHolders(tx, {&*role, 1});
        storage::workflowAbilitiesOf(tx, {id}).value(id).copyTo(*role);
        return std::move(*role);
    });
}

Result<domain::Page<api::Role>> RoleAdmin::list(const domain::CallContext &call,
                                                const domain::PageRequest &page) const
{
    const bool seesHolders = domain::maySeeGrants(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::Role>> {
        auto roles = storage::roles::list(tx, page);
        if (seesHolders)
            storage::roles::countHolders(tx, roles.items);
        storage::addWorkflowAbilities(tx, roles.items, &api::Role::id);
        return roles;
    });
}

Result<api::Role> RoleAdmin::findForEdit(Transaction &tx, const QUuid &id,
                                         const domain::RevisionMatch &match) const
{
    auto role = storage::roles::findForUpdate(tx, id);
    if (!role)
        return notFound(u"role");
    if (const auto current = domain::checkRevision(match, role->revision); !current)
        return failure(current);
    return std::move(*role);
}

bool RoleAdmin::isGranted(Transaction &tx, const QUuid &id) const
{
    return !storage::user_roles::listOfRole(tx, id).empty() ||
           !storage::group_roles::listOfRole(tx, id).empty();
}

Result<void> RoleAdmin::checkTaking(Transaction &tx, const domain::Caller &actor, const QUuid &id,
                                    const QStringList &removed) const
{
    return isGranted(tx, id) ? domain::checkMayWeaken(actor, removed) : Result<void>();
}

/// Users can only grant permissions that they hold, so a permission that no role has could never be
/// granted again.
Result<void> RoleAdmin::checkNoneLost(Transaction &tx, const QStringList &removed) const
{
    const QStringList lost = storage::roles::withoutRole(tx, removed);
    if (lost.isEmpty())
        return {};
    return failure(ErrorCode::LastAdmin,
                   u"No other role includes %1, so no one would be able to grant it again. Add it "
                   u"to another role first."_s.arg(lost.join(u", "_s)));
}

Result<void> RoleAdmin::setPermissions(Transaction &tx, const domain::Caller &actor,
                                       const api::Role &role, const QStringList &permissions) const
{
    const QStringList added = without(permissions, role.permissions);
    if (const auto held = domain::checkNoEscalation(actor, added); !held)
        return failure(held);
    if (const auto lasts = domain::checkLasts(actor, added); !lasts && isGranted(tx, role.id))
        return failure(lasts);
    // Everyone with this role would get the new permissions, and API tokens aren't allowed to grant
    // permissions.
    if (actor.tokenId && !added.isEmpty() && isGranted(tx, role.id))
        return failure(ErrorCode::Forbidden,
                       u"API tokens cannot add permissions to a role that is assigned to users. "
                       u"Log in with your own account to do this."_s);
    const QStringList removed = without(role.permissions, permissions);
    if (const auto held = checkTaking(tx, actor, role.id, removed); !held)
        return failure(held);
    storage::roles::setPermissions(tx, role.id, permissions);
    return checkNoneLost(tx, removed);
}

Result<api::WithAccess<api::Role>> RoleAdmin::change(const domain::CallContext &call,
                                                     const QUuid &id, const RoleEdit &edit,
                                                     const domain::RevisionMatch &match) const
{
    const auto description =
        domain::checkDescription(edit.description.value_or(QString()), u"/description"_s);
    if (!description)
        return failure(description);
    if (const auto known = domain::checkPermissionList(edit.permissions.value_or(QStringList()),
                                                       u"/permissions"_s);
        !known)
        return failure(known);
    using Changed = MaybeAudited<api::WithAccess<api::Role>>;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Changed> {
        const LastAdmin lastAdmin(tx);
        const auto actor = currentActor(tx, call, model::permissions::roleEdit);
        if (!actor)
            return failure(actor);
        const auto role = findForEdit(tx, id, match);
        if (!role)
            return failure(role);
        std::vector<AuditEvent> events;
        api::AccessResponse response;
        if (edit.permissions && *edit.permissions != role->permissions) {
            if (const auto set = setPermissions(tx, *actor, *role, *edit.permissions); !set)
                return failure(set);
            if (const auto left = lastAdmin.checkGranting(); !left)
                return failure(left);
            events.push_back(changeEvent(u"role.set_permissions"_s, roleResource(id),
                                         recordOf(role->name, role->permissions),
                                         recordOf(role->name, *edit.permissions)));
            response = responseToRemoval(tx, call,
                                         [&](const AccessResults &now) { return now.ofRole(id); });
        }
        if (edit.description && *description != role->description) {
            storage::roles::setDescription(tx, id, *description);
            events.push_back(
                changeEvent(u"role.update"_s, roleResource(id),
                            {{u"name"_s, role->name}, {u"description"_s, role->description}},
                            {{u"name"_s, role->name}, {u"description"_s, *description}}));
        }
        return Changed{.value = {storage::roles::find(tx, id).value(), response.access},
                       .events = std::move(events)};
    });
}

Result<api::AccessResponse> RoleAdmin::remove(const domain::CallContext &call, const QUuid &id,
                                              const domain::RevisionMatch &match) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::AccessResponse>> {
        const LastAdmin lastAdmin(tx);
        const auto actor = currentActor(tx, call, model::permissions::roleEdit);
        if (!actor)
            return failure(actor);
        const auto role = findForEdit(tx, id, match);
        if (!role)
            return failure(role);
        if (const auto unused = checkUnused(*role, storage::roles::useOf(tx, id)); !unused)
            return failure(unused);
        if (const auto held = checkTaking(tx, *actor, id, role->permissions); !held)
            return failure(held);
        const api::AccessResult affected = AccessResults(tx, call).ofRole(id);
        // List the grants first, so that one that expires between the two statements isn't missed.
        const auto grants = storage::user_roles::listOfRole(tx, id);
        std::vector<AuditEvent> events = removeEndedGrants(tx);
        for (const api::UserRole &grant : grants) {
            // If a grant expired after we listed it, it has already been removed and audited.
            if (!grant.endsAt || storage::user_roles::remove(tx, grant.id))
                events.push_back(revokeEvent(grant, role->name));
        }
        const auto groups = static_cast<qint64>(storage::group_roles::listOfRole(tx, id).size());
        storage::roles::remove(tx, id);
        if (const auto kept = checkNoneLost(tx, role->permissions); !kept)
            return failure(kept);
        if (const auto left = lastAdmin.check(); !left)
            return failure(left);
        events.push_back(
            {.action = u"role.delete"_s,
             .resource = roleResource(id),
             .metadata = {{u"name"_s, role->name},
                          {u"permissions"_s, QJsonArray::fromStringList(role->permissions)},
                          {u"assignments"_s, static_cast<qint64>(grants.size())},
                          {u"group_roles"_s, groups}}});
        return Audited<api::AccessResponse>(
            responseToRemoval(tx, call, [&](const AccessResults &) { return affected; }),
            std::move(events));
    });
}

} // namespace sb::services
