// Maps names to the server's spelling. Unicode can write an accented letter as one character or as
// two. The server treats both as the same name, and systems differ in which form they produce.
#pragma once

#include "cli/config/config_document.h"

namespace sb::cli {

/// Returns `wanted` with all names and references in the spelling of `current`.
[[nodiscard]] ConfigDocument spelledAsIn(const ConfigDocument &current, ConfigDocument wanted);

} // namespace sb::cli
