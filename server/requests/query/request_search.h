// Searches for the requests that a viewer may see and that match a filter. Uses indexes, so that
// the cost doesn't grow with the number of unrelated requests.
#pragma once

#include "server/requests/access_request_repository.h"

#include <vector>

namespace sb::storage {

/// SQL condition for a row `r` of access_requests. Parameters: whether the viewer can vote at all,
/// then the viewer's id twice.
inline const QString mayDecideCondition = QStringLiteral(uR"(
    (?::boolean AND r.status = 'pending' AND r.expires_at > now() AND NOT sb_lacks_values(r) AND sb_may_vote(r, ?::uuid)
     AND NOT EXISTS (SELECT FROM approvals v WHERE v.request_id = r.id AND v.approver_id = ?::uuid)
     AND (r.set_id IS NULL OR sb_member_needs_votes(r))))");

/// Returns the requests of the page, newest first.
domain::Page<QUuid> searchRequests(Transaction &tx, const RequestViewer &viewer,
                                   const RequestFilter &filter, const domain::PageRequest &page);

/// How `countRequests` groups the requests.
struct RequestClasses
{
    /// A period ends where the next one starts. The last one has no end.
    std::vector<core::Timestamp> periodStarts = {};
    /// The exclusive upper bounds of the duration buckets, in seconds. A request's duration is the
    /// time from its submission to its end.
    std::vector<int> durationLimits = {};
};

/// Number of requests with the same submission period, status and duration bucket.
struct RequestCount
{
    /// Index of the period. -1 for requests before the first one.
    int period = 0;
    api::RequestStatus status = {};
    /// Index of the first entry in `durationLimits` that exceeds the request's duration, or the
    /// size of that list if none does. Absent for requests that have not ended.
    std::optional<int> duration = {};
    int count = 0;
    /// Time of the oldest submission.
    core::Timestamp oldest = {};
};

/// Counts the requests that the viewer may see and that match the filter, without duplicates.
/// Supports only the RequestFilter fields up to `until`.
std::vector<RequestCount> countRequests(Transaction &tx, const RequestViewer &viewer,
                                        const RequestFilter &filter, const RequestClasses &classes);

} // namespace sb::storage
