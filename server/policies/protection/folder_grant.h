// A grant of the role of a protected folder, to a user or a group.
#pragma once

#include "shared/api/policy.h"

#include <optional>
#include <vector>

namespace sb::domain {

struct FolderGrant
{
    /// An address, or the name of the group.
    QString holder = {};
    /// Null for a group.
    QUuid userId = {};
    api::Scope scope = {};
    QUuid id = {};
    std::optional<core::Timestamp> endsAt = {};

    /// Names the holder.
    [[nodiscard]] QString text() const;
    [[nodiscard]] bool hasHolderAmong(const std::vector<FolderGrant> &grants) const;
    /// Compares holder and scope.
    [[nodiscard]] bool isAmong(const std::vector<FolderGrant> &grants) const;
};

/// Returns the end for a new grant: that of the grant which it replaces, or else the latest of its
/// holder, if all of those end. `held` are the grants so far.
[[nodiscard]] std::optional<core::Timestamp> inheritedEnd(const FolderGrant &grant,
                                                          std::vector<FolderGrant> held);

} // namespace sb::domain
