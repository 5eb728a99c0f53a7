// Checks a body before it is parsed, because the parser could need too much memory, or could take
// some bytes for the end of the text.
#pragma once

#include <QByteArrayView>

namespace sb::codec {

inline constexpr int maxJsonDepth = 32;
/// Limit for an ordinary body. A request with a hundred keys has far fewer values. A parsed value
/// takes tens of bytes, even if its text has only two.
inline constexpr qsizetype maxJsonValues = 20'000;

/// Returns the error, or nullptr: a byte order mark, a NUL byte, too many levels or too many
/// values.
[[nodiscard]] const char *validateShape(QByteArrayView utf8, qsizetype maxValues = maxJsonValues);

} // namespace sb::codec
