#include "server/identity/roles/grant_audit.h"

#include "server/identity/roles/role_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

AuditEvent eventOf(const QString &action, const api::UserRole &grant, const QString &roleName)
{
    QJsonObject scope;
    for (const auto &[key, value] : grant.scope)
        scope.insert(key, value);
    AuditEvent event{.action = action,
                     .resource = u"user_role:"_s + core::toText(grant.id),
                     .metadata = {{u"user_id"_s, core::toText(grant.userId)},
                                  {u"role_id"_s, core::toText(grant.roleId)},
                                  {u"role"_s, roleName},
                                  {u"scope"_s, scope}}};
    if (grant.endsAt)
        event.metadata.insert(u"ends_at"_s, QString::fromLatin1(core::toTextTn(*grant.endsAt)));
    return event;
}

} // namespace

QString roleResource(const QUuid &roleId)
{
    return u"role:"_s + core::toText(roleId);
}

AuditEvent grantEvent(const api::UserRole &grant, const QString &roleName)
{
    return eventOf(u"user_role.grant"_s, grant, roleName);
}

AuditEvent revokeEvent(const api::UserRole &grant, const QString &roleName)
{
    return eventOf(u"user_role.revoke"_s, grant, roleName);
}

std::vector<AuditEvent> removeEndedGrants(storage::Transaction &tx, int limit)
{
    std::vector<AuditEvent> events;
    for (const api::UserRole &grant : storage::user_roles::removeEnded(tx, limit)) {
        events.push_back(revokeEvent(grant, storage::roles::find(tx, grant.roleId).value().name));
        events.back().metadata.insert(u"cause"_s, u"the grant has ended"_s);
        events.back().actor = u"system"_s;
    }
    return events;
}

} // namespace sb::services
