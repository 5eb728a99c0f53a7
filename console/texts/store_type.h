// The names by which people know the types of stores.
#pragma once

#include <QString>

namespace sb::console {

/// Returns `AWS Secrets Manager` for `aws-sm`. A type of a newer server stays as it is.
[[nodiscard]] QString storeTypeName(QStringView type);

} // namespace sb::console
