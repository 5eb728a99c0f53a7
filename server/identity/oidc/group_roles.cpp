#include "server/identity/oidc/group_roles.h"

#include "server/identity/roles/grant_audit.h"
#include "server/identity/roles/holding_repository.h"
#include "server/identity/roles/role_repository.h"

#include <QLoggingCategory>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(groupRolesLog, "sb.login")

AuditEvent withGroupAsCause(AuditEvent event, GroupSource source)
{
    // With SCIM, we leave the actor alone, because it is the identity provider itself.
    if (source == GroupSource::Login)
        event.actor = u"system"_s;
    event.metadata.insert(u"cause"_s, source == GroupSource::Login
                                          ? u"groups of the identity provider"_s
                                          : u"groups of SCIM"_s);
    return event;
}

} // namespace

bool removeDirectGrant(storage::Transaction &tx, const api::UserRole &grant,
                       std::vector<AuditEvent> &events)
{
    const bool hasGroup = !storage::holdings::groupsBehind(tx, grant.id).isEmpty();
    if (!storage::user_roles::remove(tx, grant.id))
        return false;
    if (hasGroup) {
        api::UserRole ofGroup = grant;
        ofGroup.id = QUuid::createUuid();
        ofGroup.grantedBy = u"system"_s;
        storage::group_roles::restore(tx, ofGroup);
        events.push_back(withGroupAsCause(
            grantEvent(ofGroup, storage::roles::find(tx, grant.roleId).value().name),
            GroupSource::Login));
    }
    return true;
}

AuditEvent membershipEvent(const QUuid &userId, const QString &group, bool isSuspended)
{
    return {.action = u"user.update"_s,
            .resource = userResource(userId),
            .metadata = {{u"group_name"_s, group},
                         {u"membership"_s, isSuspended ? u"suspended"_s : u"restored"_s}},
            .actor = u"system"_s};
}

bool GroupRoles::keepsLastAdmin(storage::Transaction &tx, const api::UserRole &lapsed,
                                const LastAdmin &lastAdmin) const
{
    if (!lapsed.scope.empty() || lastAdmin.check())
        return false;
    const bool canBeGranted = lastAdmin.checkGranting().has_value();
    storage::group_roles::restore(tx, lapsed);
    // An administrator's permissions may be spread over several roles. It's enough to keep the one
    // that lets them grant the others.
    if (lastAdmin.check() || (!canBeGranted && lastAdmin.checkGranting()))
        return true;
    (void)storage::user_roles::remove(tx, lapsed.id);
    return false;
}

void GroupRoles::follow(storage::Transaction &tx, const domain::ScimGroup &group,
                        const QString &before) const
{
    // If the group has an external ID, its roles refer to that ID rather than to its name, so there
    // is nothing to update.
    if (!group.externalId.isEmpty() || group.displayName == before)
        return;
    if (before.isEmpty())
        storage::group_roles::bind(tx, group);
    else
        storage::group_roles::rename(tx, group, before);
}

std::vector<AuditEvent> GroupRoles::apply(storage::Transaction &tx,
                                          const std::optional<QUuid> &userId,
                                          const LastAdmin &lastAdmin, GroupSource source) const
{
    std::vector<AuditEvent> events;
    for (const auto &[grant, roleName] : storage::group_roles::addMissing(tx, userId))
        events.push_back(withGroupAsCause(grantEvent(grant, roleName), source));
    for (const auto &[grant, roleName] : storage::group_roles::removeLapsed(tx, userId)) {
        if (keepsLastAdmin(tx, grant, lastAdmin)) {
            qCWarning(groupRolesLog,
                      "%s is no longer in the group but keeps the role %s, because removing it "
                      "would leave no administrator.",
                      qUtf8Printable(userResource(grant.userId)), qUtf8Printable(roleName));
            continue;
        }
        events.push_back(withGroupAsCause(revokeEvent(grant, roleName), source));
    }
    return events;
}

} // namespace sb::services
