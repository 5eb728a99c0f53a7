// Turns the audit events of a request into the lines of its thread.
#pragma once

#include "server/requests/access_request.h"
#include "shared/api/audit_event.h"

#include <vector>

namespace sb::domain {

/// Builds the thread. The audit trail contains no free text, so quotes come from the request, its
/// votes and its comments. This means that redactions apply to the thread too.
std::vector<api::TimelineEvent> threadOf(const std::vector<api::AuditEvent> &events,
                                         const AccessRequest &request,
                                         const std::vector<api::Comment> &comments);

/// Adds a line for the undo of the request. The undo's audit events belong to another request, so
/// `threadOf` doesn't get them.
void addUndoToThread(std::vector<api::TimelineEvent> &thread, const AccessRequest &request);

} // namespace sb::domain
