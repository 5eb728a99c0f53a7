// The places where a workflow refers to roles: by name in a file, and by id in the API.
#pragma once

#include <functional>
#include <vector>

#include <QJsonObject>

namespace sb::cli {

struct RoleReference
{
    /// Within the workflow of a file, such as `/further_groups/0/role`.
    QString pointer = {};
    QString role = {};
};

/// Returns another name or id for a role.
using RoleTranslation = std::function<QString(const QString &)>;

/// Returns the roles that a workflow of a file names.
[[nodiscard]] std::vector<RoleReference> rolesOf(const QJsonObject &workflow);
/// Returns a workflow of a file with other names for its roles.
[[nodiscard]] QJsonObject withRolesRenamed(QJsonObject workflow, const RoleTranslation &renamed);
/// Turns `approver_role_id` into `approver_role`, and so on.
[[nodiscard]] QJsonObject withRoleNames(QJsonObject workflow, const RoleTranslation &nameOf);
/// The reverse. Leaves out a member without a role.
[[nodiscard]] QJsonObject withRoleIds(QJsonObject workflow, const RoleTranslation &idOf);

} // namespace sb::cli
