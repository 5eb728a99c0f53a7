// Checks a body before it's parsed, because the parser could otherwise use too much memory, or
// mistake certain bytes for the end of the input.
#pragma once

#include <QByteArrayView>

namespace sb::codec {

inline constexpr int maxJsonDepth = 32;
/// The limit for an ordinary body, far above what a request with a hundred keys needs. It bounds
/// memory use: a parsed value takes tens of bytes, even if its text is only two.
inline constexpr qsizetype maxJsonValues = 20'000;

/// Returns an error message for a byte order mark, a NUL byte, too much nesting or too many values.
/// Otherwise returns nullptr.
[[nodiscard]] const char *validateShape(QByteArrayView utf8, qsizetype maxValues = maxJsonValues);

} // namespace sb::codec
