// Maps names to the server's spelling. Unicode can represent an accented letter as one code point
// or two, and systems differ in which form they produce. The server treats both as the same name.
#pragma once

#include "cli/config/config_document.h"

namespace sb::cli {

/// Returns `wanted` with all names and references in the spelling of `current`.
[[nodiscard]] ConfigDocument spelledAsIn(const ConfigDocument &current, ConfigDocument wanted);

} // namespace sb::cli
