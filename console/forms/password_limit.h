// The minimum password length. The server enforces it, and the console only checks it to save a
// round trip.
#pragma once

#include <QtGlobal>

namespace sb::console {

inline constexpr qsizetype minPasswordCharacters = 12;

} // namespace sb::console
