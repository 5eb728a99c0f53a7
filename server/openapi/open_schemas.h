// Responses may gain members in later versions. Some generators read a schema without
// `additionalProperties` as closed, and their clients fail on a new member. Each published schema
// therefore states that more members are allowed.
#pragma once

#include <QJsonObject>

namespace sb::openapi {

/// Returns the schemas with `additionalProperties: true` added to every object that has
/// `properties` but no `additionalProperties`.
[[nodiscard]] QJsonObject openSchemas(const QJsonObject &schemas);

} // namespace sb::openapi
