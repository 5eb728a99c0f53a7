// Finds syntax errors in JSON files of users.
#pragma once

#include <string_view>

#include <QString>

namespace sb::codec {

/// Returns the first error as `line 3, column 5: …`, or an empty text. Never quotes the file.
[[nodiscard]] QString validateJson(std::string_view utf8);

} // namespace sb::codec
