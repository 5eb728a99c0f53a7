// Parses HTTP bodies that describe an access request. An invalid body aborts the call
// (server/platform/http/refusal.h).
#pragma once

#include "server/platform/http/request.h"
#include "server/requests/submit/request_submission.h"

namespace sb::handlers {

/// Reads the body of POST /requests and POST /requests/read. The errors are 400 invalid_json or
/// invalid_field, and 403 identity_mismatch.
[[nodiscard]] services::Submission submissionFrom(const http::Request &request,
                                                  domain::RequestType type);
/// Reads the body of POST /requests/{id}/undo.
[[nodiscard]] services::Submission undoFrom(const http::Request &request);
/// Reads the members from the body of POST /request-sets. An unknown type or a wrong number of
/// members fails with 422 invalid_value.
[[nodiscard]] std::vector<services::Submission> setMembersFrom(const http::Request &request,
                                                               int minSize);
/// Reads the body of POST /policies/simulate: a submission without values. Its `type` is `patch`
/// (the default) or `read`. Any other type fails with 422 invalid_value.
[[nodiscard]] services::Submission simulationFrom(const http::Request &request);
/// Reads the body for SignedSubmission.
[[nodiscard]] services::Submission signedSubmissionFrom(const http::Request &request);

} // namespace sb::handlers
