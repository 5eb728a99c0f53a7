// Optimistic locking with If-Match: an edit must not overwrite a change that the client has not
// seen.
#pragma once

#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QtGlobal>

namespace sb::domain {

/// The condition of an If-Match header.
struct RevisionMatch
{
    /// The accepted revisions, or std::nullopt to accept any. An empty list accepts none, and means
    /// that the client sent only unknown ETags.
    std::optional<std::vector<qint64>> wanted = {};

    bool operator==(const RevisionMatch &) const = default;
};

/// Fails with 412 precondition_failed unless the revision is accepted. Call this after the row was
/// found and locked, in the same transaction.
core::Result<void> checkRevision(const RevisionMatch &match, qint64 revision);

} // namespace sb::domain
