// Which requests an identity may see, both as checks on a single request and as query filters.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request_repository.h"
#include "shared/core/result.h"

namespace sb::services {

/// Returns what the identity may see and vote on, limited by its token. Service accounts cannot
/// vote.
storage::RequestViewer viewerOf(const domain::Caller &identity);

/// Returns the request, or NotFound if there is none or the viewer may not see it.
core::Result<domain::AccessRequest> ifVisible(std::optional<domain::AccessRequest> request,
                                              const domain::Caller &viewer);

/// Like domain::maySee, for read-only calls. In addition, anyone who can see an undo because they
/// have its emergency role may read the change that it undoes.
bool mayRead(storage::Transaction &tx, const domain::Caller &viewer,
             const domain::AccessRequest &request);

/// Selects the requests whose rollout the identity may see (domain::maySeeRollout).
storage::RequestViewer rolloutViewerOf(const domain::Caller &identity);

} // namespace sb::services
