// Decides which requests a person may vote on with a single confirmation. Each request still gets
// its own vote.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// Returns a sentence that explains why `request` can't be decided together with `first`, or an
/// empty string if it can. It ignores their status and the caller's permissions. Callers must also
/// check `first` against itself.
[[nodiscard]] QString whyNotSimilar(const api::AccessRequest &first,
                                    const api::AccessRequest &request);

/// Returns a key that is the same for exactly those requests that whyNotSimilar() accepts together.
/// It's empty for a member of a set, and for a request that must be decided on its own.
[[nodiscard]] QString similarityKeyOf(const api::AccessRequest &request);

/// Returns a count of each kind of request, such as `9 changes` and `1 read of all keys`.
[[nodiscard]] QStringList countKinds(const std::vector<api::AccessRequest> &requests);

} // namespace sb::domain
