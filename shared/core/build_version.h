// Tells builds of one version apart by the commit of their sources.
#pragma once

#include <QString>

namespace sb::core {

/// Returns the first 12 digits of the commit, with `-dirty` if files were changed. Empty if the
/// sources did not tell it, and inside of tests.
[[nodiscard]] QString commit();

/// Returns `0.3.0 (0123456789ab)`, for people. Scripts rely on the number being a word of its own.
[[nodiscard]] QString versionText();

/// Returns `0.3.0+0123456789ab`, as in Semantic Versioning.
[[nodiscard]] QString versionWord();

} // namespace sb::core
