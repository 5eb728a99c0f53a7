// What a `secret_ref_prefix` can match in each type of store. Without a type, a rule is for all.
#pragma once

#include "shared/api/value_kinds.h"

#include <QString>

namespace sb::api {

/// The part of a selector, scope or target that says which names it is for.
struct NamePrefix
{
    /// Empty: any type.
    QString providerType = {};
    /// Empty: all names.
    QString text = {};
};

/// A rule for a mount has the type `vault`.
[[nodiscard]] NamePrefix namePrefixOf(const Scope &rules);

/// Returns why no name can begin with the prefix. Empty: one can.
[[nodiscard]] QString validateNamePrefix(const NamePrefix &prefix);

/// Returns an error if the type's names start with a slash and the prefix doesn't.
[[nodiscard]] QString validateLeadingSlash(const NamePrefix &prefix);

/// Returns a prefix that suits the type, for placeholders.
[[nodiscard]] QString examplePrefix(const QString &providerType);

/// True if the prefix is no folder, but could be one with a slash at its end.
[[nodiscard]] bool lacksSlash(const NamePrefix &prefix);

/// Returns the sentences that must follow the advice to add a slash. Empty if the prefix would
/// still be possible in the same types of store.
[[nodiscard]] QString slashCaveat(const NamePrefix &prefix);

} // namespace sb::api
