// Distinguishes builds of the same version by their source commit.
#pragma once

#include <QString>

namespace sb::core {

/// Returns the first 12 digits of the commit hash, plus `-dirty` if files were modified. Empty if
/// the commit is unknown, and in tests.
[[nodiscard]] QString commit();

/// Returns e.g. `0.3.0 (0123456789ab)`, for display. Scripts rely on the version number being a
/// separate word.
[[nodiscard]] QString versionText();

/// Returns `0.3.0+0123456789ab`, as in Semantic Versioning.
[[nodiscard]] QString versionWord();

} // namespace sb::core
