// A workflow's reference to a role. Configuration files refer to roles by name, and the API by ID.
#pragma once

#include <functional>
#include <vector>

#include <QJsonObject>

namespace sb::cli {

struct RoleReference
{
    /// JSON pointer relative to the workflow in the file, such as `/further_groups/0/role`.
    QString pointer = {};
    QString role = {};
};

/// Maps a role's name or ID to another name or ID.
using RoleTranslation = std::function<QString(const QString &)>;

/// Returns the role references of a workflow in file format.
[[nodiscard]] std::vector<RoleReference> rolesOf(const QJsonObject &workflow);
/// Returns `workflow`, which is in file format, with each role name passed through `renamed`.
[[nodiscard]] QJsonObject withRolesRenamed(QJsonObject workflow, const RoleTranslation &renamed);
/// Turns `approver_role_id` into `approver_role`, and so on.
[[nodiscard]] QJsonObject withRoleNames(QJsonObject workflow, const RoleTranslation &nameOf);
/// The reverse of withRoleNames. Omits members whose role is empty.
[[nodiscard]] QJsonObject withRoleIds(QJsonObject workflow, const RoleTranslation &idOf);

} // namespace sb::cli
