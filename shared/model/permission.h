// All permissions, in the order of GET /api/v1/permissions.
#pragma once

#include <vector>

#include <QString>
#include <QStringList>
#include <QStringView>

namespace sb::model {

struct Permission
{
    QString key = {};
    QString group = {};
    QString description = {};
    /// True if the permission can be granted within a scope. Other permissions take effect only in
    /// grants without a scope.
    bool scopable = false;
    /// What the permission allows, as a verb phrase such as `approve requests`.
    QString ability = {};

    bool operator==(const Permission &) const = default;
};

const std::vector<Permission> &permissionCatalogue();
/// The keys of the catalogue.
[[nodiscard]] QStringList allPermissions();
/// Returns nullptr for an unknown key.
const Permission *findPermission(QStringView key);
/// False for a permission that the server ignores in a grant with a scope, and for an unknown key.
[[nodiscard]] bool hasEffectInScope(QStringView key);
/// Returns the ability, or `use “KEY”` for a key that only a newer version knows.
[[nodiscard]] QString abilityOf(const QString &key);

/// A heading under which permissions are displayed.
struct PermissionSubject
{
    QString name = {};
    QStringList keys = {};
};

/// Returns the subjects and their keys in display order. Each permission belongs to exactly one
/// subject.
const std::vector<PermissionSubject> &permissionSubjects();
/// Returns the name of the subject. Empty for an unknown key.
[[nodiscard]] QString subjectOf(const QString &key);
/// Returns the abilities for `keys`, sorted by subject. Unknown keys come last.
[[nodiscard]] QStringList abilitiesOf(const QStringList &keys);

/// Keys for use in code.
namespace permissions {

inline const QString roleEdit = QStringLiteral("role.edit");
inline const QString userRoleEdit = QStringLiteral("user_role.edit");
inline const QString workflowEdit = QStringLiteral("workflow.edit");
inline const QString policyEdit = QStringLiteral("policy.edit");
inline const QString agentMint = QStringLiteral("agent.mint");
inline const QString agentRevoke = QStringLiteral("agent.revoke");
inline const QString agentList = QStringLiteral("agent.list");
inline const QString secretRequest = QStringLiteral("secret.request");
inline const QString secretApprove = QStringLiteral("secret.approve");
inline const QString secretList = QStringLiteral("secret.list");
inline const QString auditRead = QStringLiteral("audit.read");
inline const QString integrationEdit = QStringLiteral("integration.edit");
inline const QString projectEdit = QStringLiteral("project.edit");
inline const QString jobCreate = QStringLiteral("job.create");
inline const QString userEdit = QStringLiteral("user.edit");
inline const QString requestReadAll = QStringLiteral("request.read_all");

} // namespace permissions

} // namespace sb::model
