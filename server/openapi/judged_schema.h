// A body's published schema states all requirements, for use by forms and generated types. The
// server only validates bodies against part of that schema, namely the type of each member. The
// services check the values and return 422 with an explanation.
#pragma once

#include <QJsonObject>

namespace sb::openapi {

/// Returns `schema` without the limits on values. Allows null where a member may be absent.
[[nodiscard]] QJsonObject judgedSchema(const QJsonObject &schema);

} // namespace sb::openapi
