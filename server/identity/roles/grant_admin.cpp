#include "server/identity/roles/grant_admin.h"

#include "server/identity/oidc/group_roles.h"
#include "server/identity/roles/grant_audit.h"
#include "server/identity/roles/grant_parts.h"
#include "server/identity/roles/holding_repository.h"
#include "server/identity/roles/last_admin.h"
#include "server/identity/roles/role_repository.h"
#include "server/identity/roles/workflow_ability_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/timestamp_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QString endText(const api::UserRole &grant)
{
    return grant.endsAt ? QString::fromLatin1(core::toTextTn(*grant.endsAt)) : u"never"_s;
}

/// Audits any grant in `same` that the change removed. This happens when the user had both a
/// permanent and a time-limited grant, and the change left only `stored`.
void addRevocations(Transaction &tx, const storage::user_roles::Same &same,
                    const api::UserRole &stored, const QString &roleName,
                    std::vector<AuditEvent> &events)
{
    for (const auto &other : {same.lasting, same.ending}) {
        if (!other || other->id == stored.id || storage::user_roles::find(tx, other->id))
            continue;
        const AuditEvent event = revokeEvent(*other, roleName);
        if (!std::ranges::contains(events, event.resource, &AuditEvent::resource))
            events.push_back(event);
    }
}

/// Returns whether the grant exists only because of a group. Nobody granted it directly, and if it
/// were removed, the next login would add it again.
bool isOnlyFromGroups(Transaction &tx, const api::UserRole &grant)
{
    return grant.fromGroup && !storage::holdings::groupsBehind(tx, grant.id).isEmpty();
}

void hideUnknownHolder(api::HeldRole &grant, const domain::CallContext &call)
{
    if (grant.userId == call.actor.id || domain::maySeePeople(call.actor))
        return;
    grant.fromGroups.clear();
    grant.userEmail.clear();
    grant.userDisplayName.clear();
    grant.userKind.reset();
    grant.userEnabled.reset();
}

} // namespace

Result<std::optional<QUuid>> GrantAdmin::putEnding(Transaction &tx, api::UserRole grant,
                                                   const Same &same,
                                                   std::vector<AuditEvent> &events) const
{
    const bool replacesLasting = same.lasting && !isOnlyFromGroups(tx, *same.lasting);
    if (same.lasting && !replacesLasting && !same.ending)
        return failure(ErrorCode::WrongState,
                       u"This role comes from an identity provider group, so an end date would "
                       u"have no effect. Remove the user from the group first."_s);
    if (!replacesLasting && same.ending && same.ending->endsAt == grant.endsAt)
        return std::optional<QUuid>();
    if (replacesLasting) {
        const LastAdmin lastAdmin(tx);
        (void)removeDirectGrant(tx, *same.lasting, events);
        if (const auto left = lastAdmin.check(); !left)
            return failure(left);
    }
    if (same.ending || replacesLasting)
        grant.id = same.ending ? same.ending->id : same.lasting->id;
    storage::user_roles::putEnding(tx, grant);
    return std::optional(grant.id);
}

std::optional<QUuid> GrantAdmin::putLasting(Transaction &tx, api::UserRole grant,
                                            const Same &same) const
{
    if (same.ending) {
        // Only remove an end time on explicit request, so that a client that doesn't know about end
        // times can't remove one by accident.
        if (grant.neverEnds != true)
            return std::nullopt;
        (void)storage::user_roles::remove(tx, same.ending->id);
        grant.id = same.ending->id;
    }
    if (storage::user_roles::insert(tx, grant))
        return grant.id;
    const QUuid id = same.lasting.value().id;
    return storage::user_roles::keepWithoutGroup(tx, id, grant.grantedBy) || same.ending
               ? std::optional(id)
               : std::nullopt;
}

int GrantAdmin::removeEnded(const domain::CallContext &system, int limit) const
{
    const auto removed =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<int>> {
            auto events = removeEndedGrants(tx, limit);
            const int count = static_cast<int>(events.size());
            return MaybeAudited<int>{.value = count, .events = std::move(events)};
        });
    return removed.value_or(0);
}

Result<api::GrantResponse> GrantAdmin::add(const domain::CallContext &call,
                                           const api::UserRole &wanted) const
{
    const auto scope = grantedScope(wanted.scope);
    if (!scope)
        return failure(scope);
    const api::UserRole grant{.id = QUuid::createUuid(),
                              .userId = wanted.userId,
                              .roleId = wanted.roleId,
                              .scope = *scope,
                              .grantedBy = call.actor.actor(),
                              .endsAt = wanted.endsAt,
                              .neverEnds = wanted.neverEnds};
    if (grant.endsAt && grant.neverEnds == true)
        return failure(ErrorCode::InvalidValue,
                       u"A grant cannot be both permanent and time-limited."_s, u"/never_ends"_s);
    using Written = MaybeAudited<api::GrantResponse>;
    const auto added = [&](Transaction &tx) -> Result<Written> {
        // The lock prevents the role from gaining permissions between our check and the grant.
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call, model::permissions::userRoleEdit);
        if (!actor)
            return failure(actor);
        if (!storage::users::find(tx, grant.userId))
            return failure(ErrorCode::InvalidValue, u"There is no user with this ID."_s,
                           u"/user_id"_s);
        const auto role = grantedRole(tx, *actor, grant.roleId, grant.scope, grant.endsAt);
        if (!role)
            return failure(role);
        const AccessResults results(tx, call);
        // Call `findSame` before `removeEndedGrants`. That way, a grant that expires between the
        // two calls is seen by both. In the reverse order, neither would see it.
        const Same same = storage::user_roles::findSame(tx, grant);
        auto events = removeEndedGrants(tx);
        const auto id =
            grant.endsAt ? putEnding(tx, grant, same, events) : putLasting(tx, grant, same);
        if (!id)
            return failure(id);
        const auto &before = same.ending ? same.ending : same.lasting;
        if (!*id)
            return Written{.value = results.granted(before.value(), *role, false),
                           .events = events};
        // The database's clock decides whether a grant is in effect, so read it back to see if it
        // has already expired.
        const auto stored = storage::user_roles::find(tx, **id);
        if (!stored)
            return failure(ErrorCode::InvalidValue,
                           u"This time is in the past. Choose a later end time."_s, u"/ends_at"_s);
        addRevocations(tx, same, *stored, role->name, events);
        AuditEvent event = grantEvent(*stored, role->name);
        if (before && before->endsAt != stored->endsAt)
            event.metadata.insert(u"former_end"_s, endText(*before));
        events.push_back(event);
        return Written{.value = results.granted(*stored, *role, !before), .events = events};
    };
    return domain::namesPlace(grant.scope) ? m_unitOfWork.writeRules(call, added)
                                           : m_unitOfWork.write(call, added);
}

Result<domain::Page<api::HeldRole>> GrantAdmin::list(const domain::CallContext &call,
                                                     const std::optional<QUuid> &userId,
                                                     const std::optional<QUuid> &roleId,
                                                     const domain::PageRequest &page) const
{
    const bool isOwn = !userId || *userId == call.actor.id;
    if (!domain::maySeeGrants(call.actor) && !isOwn)
        return domain::Page<api::HeldRole>{};
    const auto whose = domain::maySeeGrants(call.actor) ? userId : std::optional(call.actor.id);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::HeldRole>> {
        auto holders = roleId ? storage::holdings::listHolders(tx, *roleId, whose, page)
                              : storage::holdings::list(tx, whose, page);
        for (api::HeldRole &grant : holders.items) {
            if (grant.fromGroup && grant.fromGroups.isEmpty())
                grant.outlastsGroup = true;
            hideUnknownHolder(grant, call);
        }
        storage::addWorkflowAbilities(tx, holders.items, &api::HeldRole::roleId);
        return holders;
    });
}

Result<api::AccessResponse> GrantAdmin::remove(const domain::CallContext &call,
                                               const QUuid &id) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::AccessResponse>> {
        const LastAdmin lastAdmin(tx);
        if (const auto actor = currentActor(tx, call, model::permissions::userRoleEdit); !actor)
            return failure(actor);
        const auto grant = storage::user_roles::find(tx, id);
        if (!grant)
            return notFound(u"grant");
        if (isOnlyFromGroups(tx, *grant))
            return failure(ErrorCode::WrongState,
                           u"This role comes from an identity provider group. Remove the role from "
                           u"the group, or remove the user from the group."_s);
        std::vector<AuditEvent> events{
            revokeEvent(*grant, storage::roles::find(tx, grant->roleId).value().name)};
        if (!removeDirectGrant(tx, *grant, events))
            return notFound(u"grant");
        if (const auto left = lastAdmin.check(); !left)
            return failure(left);
        return Audited<api::AccessResponse>(
            responseToRemoval(tx, call,
                              [&](const AccessResults &now) { return now.revoked(*grant); }),
            std::move(events));
    });
}

} // namespace sb::services
