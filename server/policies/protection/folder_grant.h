// A grant of a protected folder's role to a user or a group.
#pragma once

#include "shared/api/policy.h"

#include <optional>
#include <vector>

namespace sb::domain {

struct FolderGrant
{
    /// The user's email address, or the group's name.
    QString holder = {};
    /// Null for a group.
    QUuid userId = {};
    api::Scope scope = {};
    QUuid id = {};
    std::optional<core::Timestamp> endsAt = {};

    /// Returns the holder's name, for use in a sentence.
    [[nodiscard]] QString text() const;
    [[nodiscard]] bool hasHolderAmong(const std::vector<FolderGrant> &grants) const;
    /// Returns whether `grants` has one with the same holder and scope.
    [[nodiscard]] bool isAmong(const std::vector<FolderGrant> &grants) const;
};

/// Returns the expiry for a new grant. That's the expiry of the grant that it replaces or, if there
/// is none, the latest expiry among the holder's grants, provided that they all expire. `held` are
/// the existing grants.
[[nodiscard]] std::optional<core::Timestamp> inheritedEnd(const FolderGrant &grant,
                                                          std::vector<FolderGrant> held);

} // namespace sb::domain
