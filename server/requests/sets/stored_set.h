// A set and the state of its members. docs/reference/sets.md has the rules.
#pragma once

#include "server/requests/access_request.h"

#include <algorithm>
#include <vector>

namespace sb::domain {

/// True for a member of a set of changes, which is approved and stopped along with the others.
[[nodiscard]] inline bool isInSetOfChanges(const api::AccessRequest &request)
{
    return request.setId && request.isPatch();
}

struct SetMember
{
    QUuid id = {};
    RequestStatus status = RequestStatus::Pending;
    bool isUndo = false;
    /// A later request has undone this change.
    bool isUndone = false;
    /// The member is pending and has all the approvals that its own rule requires.
    bool hasApprovals = false;
    /// For a change: an agent has fetched one of its values, or has started to write.
    bool isFetched = false;
    bool isOutcomeUnknown = false;

    [[nodiscard]] bool isPending() const { return status == RequestStatus::Pending; }

    [[nodiscard]] bool needsApproval() const { return isPending() && !hasApprovals; }

    /// Only meaningful for a change.
    [[nodiscard]] bool canBeStopped() const
    {
        return isPending() || (status == RequestStatus::Approved && !isFetched);
    }
};

/// The vote that rejected a set of changes, or the identical votes that rejected members of a set
/// of reads.
struct SetRejection
{
    /// A member that holds the vote.
    QUuid memberId = {};
    int votes = 0;
    QString voterName = {};
    QString voterEmail = {};
    QString reason = {};
};

struct StoredSet
{
    QUuid id = {};
    int size = 0;
    bool isOfChanges = false;
    bool isCorrected = false;
    bool isRequesterEnabled = false;
    std::optional<core::Timestamp> notBefore = {};
    /// Oldest first, without the requests that corrections have replaced.
    std::vector<SetMember> members = {};
    /// These two depend on what a viewer may see, so only storage::sets::addVisibleFacts sets them.
    std::optional<SetRejection> rejection = {};
    std::optional<QUuid> openUndoId = {};

    [[nodiscard]] bool isFetched() const
    {
        return std::ranges::any_of(members, &SetMember::isFetched);
    }
};

} // namespace sb::domain
