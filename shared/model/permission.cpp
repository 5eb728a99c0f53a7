#include "shared/model/permission.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::model {

const std::vector<Permission> &permissionCatalogue()
{
    static const std::vector<Permission> catalogue{
        {permissions::roleEdit, u"RBAC"_s,
         u"Create and delete roles, and edit their permissions."_s, false, u"edit roles"_s},
        {permissions::userRoleEdit, u"RBAC"_s, u"Grant roles to users and revoke them."_s, false,
         u"grant roles"_s},
        {permissions::workflowEdit, u"Workflows"_s, u"Create, edit and delete workflows."_s, false,
         u"edit workflows"_s},
        {permissions::policyEdit, u"Workflows"_s, u"Create, edit, delete and simulate rules."_s,
         false, u"edit rules"_s},
        {permissions::agentMint, u"Agents"_s,
         u"Create agents and replace their secrets. Agents can read the values in their jobs."_s,
         false, u"create agents"_s},
        {permissions::agentRevoke, u"Agents"_s, u"Revoke agents."_s, false, u"revoke agents"_s},
        {permissions::agentList, u"Agents"_s, u"View agents and jobs."_s, false, u"see agents"_s},
        {permissions::secretRequest, u"Secrets"_s,
         u"Request changes to secrets and access to their values."_s, true,
         u"request changes and reads"_s},
        {permissions::secretApprove, u"Secrets"_s, u"Approve and reject requests."_s, true,
         u"approve requests"_s},
        {permissions::secretList, u"Observability"_s, u"View the list of secrets."_s, true,
         u"see secret names"_s},
        {permissions::auditRead, u"Observability"_s, u"Read the audit trail."_s, false,
         u"read the audit trail"_s},
        {permissions::integrationEdit, u"Integrations"_s, u"Manage Argo CD servers and mappings."_s,
         false, u"manage integrations"_s},
        {permissions::projectEdit, u"Tenancy"_s, u"Manage projects and environments."_s, true,
         u"manage projects"_s},
        {permissions::jobCreate, u"Agents"_s, u"Create discovery jobs."_s, false,
         u"discover secrets"_s},
        {permissions::userEdit, u"RBAC"_s,
         u"Create, edit, enable, disable and unlock users, and set their passwords."_s, false,
         u"manage users"_s},
        {permissions::requestReadAll, u"Observability"_s, u"View all requests."_s, false,
         u"see all requests"_s},
    };
    return catalogue;
}

QStringList allPermissions()
{
    QStringList keys;
    for (const Permission &permission : permissionCatalogue())
        keys.append(permission.key);
    return keys;
}

const Permission *findPermission(QStringView key)
{
    const std::vector<Permission> &catalogue = permissionCatalogue();
    const auto found =
        std::find_if(catalogue.begin(), catalogue.end(),
                     [&](const Permission &permission) { return permission.key == key; });
    return found == catalogue.end() ? nullptr : &*found;
}

bool hasEffectInScope(QStringView key)
{
    const Permission *known = findPermission(key);
    return known && known->scopable;
}

QString abilityOf(const QString &key)
{
    const Permission *known = findPermission(key);
    return known ? known->ability : u"use “%1”"_s.arg(key);
}

const std::vector<PermissionSubject> &permissionSubjects()
{
    using namespace permissions;
    static const std::vector<PermissionSubject> subjects{
        {u"Secrets"_s, {secretApprove, secretList, secretRequest}},
        {u"Rules"_s, {policyEdit, workflowEdit, projectEdit}},
        {u"People"_s, {userEdit, userRoleEdit, roleEdit}},
        {u"Stores"_s, {agentList, agentMint, agentRevoke, jobCreate, integrationEdit}},
        {u"Audit"_s, {auditRead, requestReadAll}}};
    return subjects;
}

QString subjectOf(const QString &key)
{
    for (const PermissionSubject &subject : permissionSubjects()) {
        if (subject.keys.contains(key))
            return subject.name;
    }
    return {};
}

QStringList abilitiesOf(const QStringList &keys)
{
    QStringList abilities;
    for (const PermissionSubject &subject : permissionSubjects()) {
        for (const QString &key : subject.keys) {
            if (keys.contains(key))
                abilities.append(abilityOf(key));
        }
    }
    for (const QString &key : keys) {
        if (!findPermission(key))
            abilities.append(abilityOf(key));
    }
    return abilities;
}

} // namespace sb::model
