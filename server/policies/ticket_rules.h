// Ticket numbers: a workflow's pattern, and what it finds in a justification.
#pragma once

#include "server/policies/snapshot.h"
#include "shared/api/workflow.h"
#include "shared/core/result.h"

namespace sb::domain {

/// A blank justification would get around the pattern, so a pattern requires one.
[[nodiscard]] inline bool needsJustification(const api::Workflow &workflow)
{
    return workflow.requireJustification || !workflow.justificationPattern.isEmpty();
}

/// Returns why the text is no regular expression. Empty if it is one.
[[nodiscard]] QString validateTicketPattern(const QString &pattern);

/// Returns the first match of the workflow's pattern, or an empty text if it has none. Fails with
/// 422 invalid_value and the workflow's hint if nothing matches, or if the search takes too long.
[[nodiscard]] core::Result<QString> ticketIn(const QString &justification, const Snapshot &rules);

} // namespace sb::domain
