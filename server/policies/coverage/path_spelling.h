// Finds what a mistyped prefix was meant to be.
#pragma once

#include <span>

#include <QString>

namespace sb::domain {

/// Whether names in this type of store can have a slash.
[[nodiscard]] bool hasFolders(const QString &providerType);

/// Returns a text that is near to `typed` and begins at least one of the sorted paths, or an empty
/// text. Near means that `typed` has another letter case, one wrong letter, a star or a space at
/// the end, or backslashes. Another digit is not near: that `team-7/` exists does not make
/// `team-8/` a mistake.
[[nodiscard]] QString respelledPrefix(std::span<const QString> sorted, const QString &typed,
                                      bool withFolders);

} // namespace sb::domain
