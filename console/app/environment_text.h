// Texts and colours of the environment strip at the top of the window.
#pragma once

#include "console/session/connection_profile.h"
#include "console/style/colours.h"

namespace sb::console {

/// Returns the name in capitals. Empty for Other.
[[nodiscard]] QString environmentText(EnvironmentKind kind);
[[nodiscard]] Tone environmentTone(EnvironmentKind kind);

} // namespace sb::console
