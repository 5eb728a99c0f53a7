// Finds the line of each value in a JSON file, so that error messages can name it.
#pragma once

#include <string_view>

#include <QHash>
#include <QString>

namespace sb::cli {

/// Lines from 1 on, by JSON pointer (RFC 6901). A member has the line of its key.
using Lines = QHash<QString, int>;

/// `utf8` must be valid JSON.
[[nodiscard]] Lines linesOfJson(std::string_view utf8);

} // namespace sb::cli
