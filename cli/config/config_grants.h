// Who holds which role: users, or groups of the identity provider. A file lists those of a role
// together, and a plan has one step for each of them.
#pragma once

#include <map>

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

namespace sb::cli {

/// Identifies one grant, an object with `role`, `user` or `group`, and `scope`.
[[nodiscard]] QString grantName(const QJsonObject &grant);

/// Returns the grants of one element of the section, in the order of its `users` or `groups`.
[[nodiscard]] std::vector<QJsonObject> grantsIn(const QJsonObject &element);
/// Returns all grants of the section, by `grantName`.
[[nodiscard]] std::map<QString, QJsonObject> grantsByName(const QJsonArray &section);

/// Returns the section with these grants, sorted by role, scope and holder.
[[nodiscard]] QJsonArray grantSection(const std::map<QString, QJsonObject> &grants);

} // namespace sb::cli
