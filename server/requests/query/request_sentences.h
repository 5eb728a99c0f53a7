// The sentences about a request that all clients show. A time in them is written as
// `{time:2027-01-09T21:00:00Z}`, and a `{` of a user's text as `{{`. api::withLocalTimes reads
// both.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// Adds a code to `warnings`, and its text to `warningTexts`.
void addWarning(api::AccessRequest &request, const QString &code);

/// Sets `progressText` and `approvalEffect` from the other members, so these must be complete.
void addSentences(api::AccessRequest &request, const QUuid &readerId, core::Timestamp now);

} // namespace sb::domain
