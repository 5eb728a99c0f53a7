// The schemas in the API description that are generated from field lists.
#pragma once

#include <QJsonObject>

namespace sb::openapi {

/// Returns the generated schemas by name. The description files add examples and member
/// descriptions.
[[nodiscard]] QJsonObject objectSchemas();

} // namespace sb::openapi
