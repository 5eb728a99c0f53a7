// What people have said about requests, including the ones that came before them.
#pragma once

#include "server/requests/access_request_repository.h"
#include "server/requests/confirm/decision_facts.h"

namespace sb::storage {

namespace remarks {

/// Returns the comments on these requests, oldest first. Neither correcting nor resubmitting may
/// make an objection disappear, so this includes the comments and rejections of the requests that
/// they correct, and of the requester's recently rejected or withdrawn requests for the same keys,
/// as far as the viewer may see those.
///
/// Returns at most 200 remarks. Everyone's latest on each request has priority, and the requester
/// comes last. All the requests must have the same requester.
[[nodiscard]] domain::Remarks list(Transaction &tx, const RequestViewer &viewer,
                                   const QUuid &viewerId, const QList<QUuid> &requestIds);

} // namespace remarks

} // namespace sb::storage
