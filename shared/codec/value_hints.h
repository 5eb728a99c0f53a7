// Finds likely mistakes in a secret value without showing it.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QStringList>

namespace sb::codec {

/// Returns a short remark for each finding. Never quotes the value.
[[nodiscard]] QStringList valueHints(const core::SecretBytes &value);

/// Looks for Unicode control and format characters other than tabs and line breaks.
[[nodiscard]] bool hasInvisibleCharacters(std::string_view utf8);

/// Valid UTF-8 without U+0000.
[[nodiscard]] bool isPlainText(std::string_view bytes);

/// True if the text begins or ends with white space, such as a no-break space from a web page, or
/// with a byte order mark. Line breaks do not count.
[[nodiscard]] bool hasBlankEdge(std::string_view utf8);

} // namespace sb::codec
