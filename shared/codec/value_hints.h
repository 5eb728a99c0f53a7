// Inspects the characters of a secret value without leaving a copy in memory.
#pragma once

#include <string_view>

namespace sb::codec {

/// True if the text contains Unicode control or format characters other than tabs and line breaks.
[[nodiscard]] bool hasInvisibleCharacters(std::string_view utf8);

/// True for valid UTF-8 without U+0000.
[[nodiscard]] bool isPlainText(std::string_view bytes);

/// True if the bytes are most likely UTF-16 text, with or without a byte order mark, rather than a
/// random key.
[[nodiscard]] bool looksLikeUtf16(std::string_view bytes);

/// True if the text begins or ends with white space, such as a no-break space from a web page, or
/// with a byte order mark. Line breaks do not count.
[[nodiscard]] bool hasBlankEdge(std::string_view utf8);

} // namespace sb::codec
