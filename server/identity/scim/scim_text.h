// Paths, filters and operations of SCIM 2.0 (RFC 7644), in the forms that identity providers send.
// Names of attributes match in any letter case.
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
    /// In lower case, without the schema. `name.givenname` names a part of an attribute.
    QString attribute = {};
    QString value = {};
    /// Set for `id eq "ID" and attribute eq "value"`, with which Entra ID asks whether a group has
    /// a member, or a user a manager.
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

/// Fails with InvalidQuery for a filter of another form.
[[nodiscard]] core::Result<ScimFilter> scimFilterFrom(QStringView text);
/// Fails with InvalidField for a malformed path.
[[nodiscard]] core::Result<ScimPath> scimPathFrom(QStringView text);
/// Returns the operations of a PATCH body. One without a path becomes one for each member of its
/// value. Fails with InvalidField, also for more than 1,000 operations.
[[nodiscard]] core::Result<std::vector<ScimOperation>> scimOperationsFrom(const QJsonObject &body);
/// Returns the operations that set the attributes of a resource. Members that are null count as
/// absent.
[[nodiscard]] std::vector<ScimOperation> scimOperationsOf(const QJsonObject &resource);
/// Returns a member in any letter case, or an undefined value.
[[nodiscard]] QJsonValue scimMember(const QJsonObject &object, QStringView name);

} // namespace sb::domain
