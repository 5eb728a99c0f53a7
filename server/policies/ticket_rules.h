// Validates a workflow's pattern for ticket numbers, and finds the ticket number in a
// justification.
#pragma once

#include "server/policies/snapshot.h"
#include "shared/api/workflow.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns whether the workflow requires a justification. A ticket pattern implies this, because a
/// blank justification would bypass the pattern.
[[nodiscard]] inline bool needsJustification(const api::Workflow &workflow)
{
    return workflow.requireJustification || !workflow.justificationPattern.isEmpty();
}

/// Returns why the pattern isn't a valid regular expression, or an empty string if it's valid.
[[nodiscard]] QString validateTicketPattern(const QString &pattern);

/// Returns the first match of the workflow's pattern, or an empty string if the workflow has no
/// pattern. Fails with 422 invalid_value and the workflow's hint if nothing matches, or if the
/// search takes too long.
[[nodiscard]] core::Result<QString> ticketIn(const QString &justification, const Snapshot &rules);

} // namespace sb::domain
