// The difference between two versions of a secret's content, for stores that accept JSON merge
// patches.
#pragma once

#include "shared/core/secret_bytes.h"

#include <optional>

namespace sb::agent {

/// Returns a JSON merge patch (RFC 7396) from `before` to `after`, both JSON objects. Returns
/// nullopt if the whole content must be written instead, which is the case if a new value is:
/// - an object or null, because a merge patch would merge the object or delete the key
/// - a list that contains a null, because Vault would drop nulls from the objects in the list
[[nodiscard]] std::optional<core::SecretBytes> mergePatchFrom(const core::SecretBytes &before,
                                                              const core::SecretBytes &after);

} // namespace sb::agent
