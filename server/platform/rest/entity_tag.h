// ETag and If-Match (RFC 9110, sections 8.8.3 and 13.1.1). A tag is a revision number, which counts
// edits by users.
#pragma once

#include "server/platform/common/revision_match.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

/// Adds the resource's revision, for example `ETag: "3"`. For responses to GET of one resource,
/// POST and PUT.
void addEntityTag(http::Response &response, qint64 revision);

/// Parses the If-Match condition of a PUT or DELETE. Without the header, or with `*`, every
/// revision matches. A tag still matches if a proxy has made it weak. Tags from other servers match
/// nothing. Returns 400 invalid_header for a malformed list of tags.
[[nodiscard]] core::Result<domain::RevisionMatch> ifMatchOf(const http::Request &request);

} // namespace sb::handlers
