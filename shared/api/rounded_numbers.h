// Numbers that a store can't return with all their digits.
#pragma once

#include <string_view>

#include <QStringView>

namespace sb::api {

/// True if the store would round a number anywhere in `json`, which must be valid.
[[nodiscard]] bool wouldRoundNumber(QStringView providerType, std::string_view json);

} // namespace sb::api
