// The location of a secret. A submitted target is checked and converted to a location; access
// rules, grants and agents all use that.
#pragma once

#include "shared/api/location.h"
#include "shared/core/result.h"

#include <optional>

#include <QJsonObject>
#include <QString>

namespace sb::domain {

using api::Location;

/// The target as submitted.
struct Target
{
    QString providerType = {};
    QJsonObject providerConfig = {};
    QString secretRef = {};
    std::optional<QString> clusterName = {};
};

/// Return the error in the text, or an empty string. The last segment of a ref prefix may be
/// incomplete. It may begin with a slash if the provider type allows that, or is empty.
QString validateRefPrefix(const QString &prefix, const QString &providerType);
QString validateMountPath(const QString &mount);
QString validateClusterName(const QString &cluster);
/// Applies the limits that AWS has for a secret's tags. A larger filter could never match.
QString validateTags(const QJsonValue &value);

/// Fails with 422 invalid_target and one detail per error, with a JSON pointer into the submitted
/// body. Paths are kept byte for byte. Invisible characters that no script needs are rejected,
/// because they make one location look like another.
core::Result<Location> locationOf(const Target &target);

} // namespace sb::domain
