// Suggests corrections for mistyped prefixes.
#pragma once

#include <span>

#include <QString>

namespace sb::domain {

/// Whether names in this type of store can have a slash.
[[nodiscard]] bool hasFolders(const QString &providerType);

/// Returns a string that is close to `typed` and is a prefix of at least one of the sorted paths,
/// or an empty string if there is none. Close means that `typed` differs in case, or has one wrong
/// letter, a trailing asterisk or space, or backslashes. A different digit doesn't count: the fact
/// that `team-7/` exists doesn't make `team-8/` a typo.
[[nodiscard]] QString respelledPrefix(std::span<const QString> sorted, const QString &typed,
                                      bool withFolders);

} // namespace sb::domain
