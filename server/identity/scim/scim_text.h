// Parses SCIM 2.0 paths, filters and operations (RFC 7644), in the forms that identity providers
// send. Attribute names are case-insensitive.
#pragma once

#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringView>

namespace sb::domain {

/// `attribute eq "value"`
struct ScimFilter
{
    /// In lowercase, without the schema. A sub-attribute is written like `name.givenname`.
    QString attribute = {};
    QString value = {};
    /// Set for `id eq "ID" and attribute eq "value"`, which Entra ID uses to ask whether a group
    /// has a given member, or a user has a given manager.
    QString id = {};
};

/// `attribute`, `attribute.part` or `attribute[filter].part`, in lower case and without the schema.
struct ScimPath
{
    QString attribute = {};
    QString part = {};
    std::optional<ScimFilter> where = {};
};

enum class ScimAction { Add, Replace, Remove };

struct ScimOperation
{
    ScimAction action = ScimAction::Replace;
    ScimPath path = {};
    QJsonValue value = {};
};

/// Parses a filter. Fails with InvalidQuery if it isn't in a supported form.
[[nodiscard]] core::Result<ScimFilter> scimFilterFrom(QStringView text);
/// Fails with InvalidField for a malformed path.
[[nodiscard]] core::Result<ScimPath> scimPathFrom(QStringView text);
/// Returns the operations in a PATCH body. An operation without a path is expanded into one for
/// each member of its value. Fails with InvalidField if the body is invalid or has more than 1,000
/// operations.
[[nodiscard]] core::Result<std::vector<ScimOperation>> scimOperationsFrom(const QJsonObject &body);
/// Returns the operations that set the attributes of a resource. Attributes that are null count as
/// absent.
[[nodiscard]] std::vector<ScimOperation> scimOperationsOf(const QJsonObject &resource);
/// Looks up a member, ignoring case. Returns an undefined value if there is none.
[[nodiscard]] QJsonValue scimMember(const QJsonObject &object, QStringView name);

} // namespace sb::domain
