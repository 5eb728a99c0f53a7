// The difference between two versions of a secret's content, for stores that accept JSON merge
// patches.
#pragma once

#include "shared/core/secret_bytes.h"

#include <optional>

namespace sb::agent {

/// Returns a JSON merge patch (RFC 7396) from `before` to `after`, both JSON objects. Returns
/// nullopt if the change requires writing the whole content. That happens when a new value is an
/// object or null, which a merge patch would merge or delete, or a list that contains a null, which
/// Vault would drop from the objects in the list.
[[nodiscard]] std::optional<core::SecretBytes> mergePatchFrom(const core::SecretBytes &before,
                                                              const core::SecretBytes &after);

} // namespace sb::agent
