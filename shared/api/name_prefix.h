// What a `secret_ref_prefix` can match in each store type. A rule without a type applies to all
// types.
#pragma once

#include "shared/api/value_kinds.h"

#include <QString>

namespace sb::api {

/// The part of a selector, scope or target that determines which secret names it applies to.
struct NamePrefix
{
    /// If empty, any store type matches.
    QString providerType = {};
    /// If empty, all names match.
    QString text = {};
};

/// Extracts the store type and prefix from `rules`. If they specify a mount but no type, the type
/// is `vault`.
[[nodiscard]] NamePrefix namePrefixOf(const Scope &rules);

/// Returns the reason why no name can start with the prefix, or an empty string if some name can.
[[nodiscard]] QString validateNamePrefix(const NamePrefix &prefix);

/// Returns an error if the type's names start with a slash and the prefix doesn't.
[[nodiscard]] QString validateLeadingSlash(const NamePrefix &prefix);

/// Returns an example prefix that is valid for the store type, for use as placeholder text.
[[nodiscard]] QString examplePrefix(const QString &providerType);

/// True if the prefix doesn't end in a slash, but would be a valid folder with one.
[[nodiscard]] bool lacksSlash(const NamePrefix &prefix);

/// Returns a caveat to show after advising the user to add a slash. Empty if adding the slash
/// doesn't exclude any store type.
[[nodiscard]] QString slashCaveat(const NamePrefix &prefix);

} // namespace sb::api
