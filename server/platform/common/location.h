// The location of a secret. A submitted target is validated and converted to a location, which is
// what access rules, grants and agents all use.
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

/// These return an error message, or an empty string if the value is valid. The last segment of a
/// ref prefix may be incomplete. The prefix may begin with a slash if the provider type allows
/// that, or if `providerType` is empty.
QString validateRefPrefix(const QString &prefix, const QString &providerType);
QString validateMountPath(const QString &mount);
QString validateClusterName(const QString &cluster);
/// Validates a tag filter against the limits that AWS has for a secret's tags, because a larger
/// filter could never match.
QString validateTags(const QJsonValue &value);

/// Validates a target and converts it to a location. Fails with 422 invalid_target and one detail
/// per error, each with a JSON pointer into the submitted body. Paths are kept byte for byte.
/// Invisible characters that no writing system needs are rejected, because they can make one
/// location look like another.
core::Result<Location> locationOf(const Target &target);

} // namespace sb::domain
