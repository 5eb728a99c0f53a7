// Converts between individual grants and a file's sections. Roles are granted to users or to
// identity provider groups. A file lists a role's holders together, whereas a plan has one step for
// each holder.
#pragma once

#include <map>

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

namespace sb::cli {

/// Returns a name that identifies a grant. `grant` has `role`, `scope`, and either `user` or
/// `group`.
[[nodiscard]] QString grantName(const QJsonObject &grant);

/// Returns the grants of one element of the section, in the order of its `users` or `groups`.
[[nodiscard]] std::vector<QJsonObject> grantsIn(const QJsonObject &element);
/// Returns all grants in the section, keyed by `grantName`.
[[nodiscard]] std::map<QString, QJsonObject> grantsByName(const QJsonArray &section);

/// Builds a section from these grants, sorted by role, scope and holder.
[[nodiscard]] QJsonArray grantSection(const std::map<QString, QJsonObject> &grants);

} // namespace sb::cli
