// Display names for store types.
#pragma once

#include <QString>

namespace sb::console {

/// Returns e.g. `AWS Secrets Manager` for `aws-sm`. An unknown type from a newer server is returned
/// unchanged.
[[nodiscard]] QString storeTypeName(QStringView type);

} // namespace sb::console
