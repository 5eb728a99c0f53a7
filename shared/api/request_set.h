// A set: requests for several secrets that are decided together. docs/reference/sets.md has the
// rules.
#pragma once

#include "shared/api/request_status.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

inline constexpr int minSetSize = 2;
inline constexpr int maxSetSize = 50;

/// How many members of a set have each status, including members that the caller can't see.
/// Requests that a correction has replaced aren't counted.
struct SetCounts
{
    int pending = 0;
    int approved = 0;
    int executed = 0;
    int failed = 0;
    int rejected = 0;
    int cancelled = 0;
    int expired = 0;
    /// Members that ended without a result, so their values may have been written. They aren't
    /// counted under their status.
    int unknown = 0;

    bool operator==(const SetCounts &) const = default;

    [[nodiscard]] int open() const { return pending + approved; }

    [[nodiscard]] int total() const
    {
        return open() + executed + failed + rejected + cancelled + expired + unknown;
    }

    static constexpr auto fields()
    {
        using C = SetCounts;
        return FieldList{field("pending", &C::pending).readable(),
                         field("approved", &C::approved).readable(),
                         field("executed", &C::executed).readable(),
                         field("failed", &C::failed).readable(),
                         field("rejected", &C::rejected).readable(),
                         field("cancelled", &C::cancelled).readable(),
                         field("expired", &C::expired).readable(),
                         field("unknown", &C::unknown).readable()};
    }
};

struct RequestSet
{
    static constexpr QLatin1StringView schemaName{"RequestSet"};

    /// The ID of the set's first request. It stays the same even if that request is corrected.
    QUuid id = {};
    int size = 0;
    /// The first status that any member has, out of pending, approved, failed, rejected, cancelled,
    /// expired and executed.
    OpenEnum<RequestStatus> status = RequestStatus::Pending;
    /// Set if a member has failed, or if the set has ended partly executed: a label to show instead
    /// of the status, such as `11 of 12 written`.
    QString statusText = {};
    SetCounts counts = {};
    /// How many pending members still need approvals of their own.
    int needsApproval = 0;
    /// True if any member has been corrected.
    bool isCorrected = false;
    /// What the set does, such as `change 12 secrets`. Neither this text nor the ones below name a
    /// secret.
    QString action = {};
    /// The state of the whole set, such as `11 of 12 secrets were written.` It may contain times,
    /// see `withLocalTimes`.
    QString progressText = {};
    /// For the confirmation of a pending set, such as `Nothing is written until all 12 are
    /// approved.` It may contain times.
    QString approvalEffect = {};
    /// The set or request that will undo this set's changes, while it's open. Set only for callers
    /// who may see it.
    std::optional<QUuid> openUndoId = {};

    bool operator==(const RequestSet &) const = default;

    [[nodiscard]] bool hasSucceeded() const { return counts.executed == size; }

    static constexpr auto fields()
    {
        using S = RequestSet;
        return FieldList{field("id", &S::id).readable(),
                         field("size", &S::size).readable(),
                         field("status", &S::status).readable(),
                         field("status_text", &S::statusText).readableIfSet(),
                         field("counts", &S::counts).readable(),
                         field("needs_approval", &S::needsApproval).readable(),
                         field("is_corrected", &S::isCorrected).readable(),
                         field("action", &S::action).readable(),
                         field("progress_text", &S::progressText).readable(),
                         field("approval_effect", &S::approvalEffect).readableIfSet(),
                         field("open_undo_id", &S::openUndoId).readableIfSet()};
    }
};

} // namespace sb::api
