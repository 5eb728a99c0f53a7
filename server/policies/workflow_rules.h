#pragma once

#include "shared/api/workflow.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns the workflow with a trimmed name, normalized channels and sorted plain keys. Fails with
/// 422 invalid_value and one detail per invalid member, such as:
/// - an invalid name, unless it's the current name `keptName`
/// - a description of more than 4,000 characters
/// - a quorum outside 0 to 1,000
/// - more than two further groups, or any at all if the quorum is 0
/// - a further group that repeats another group's role, or whose number is outside 1 to 1,000
/// - a lifetime outside 1 to 3,153,600,000 seconds
/// - a time for fresh logins other than 0 or 60 to 2,678,400 seconds
/// - an invalid channel
/// - more than 200 plain keys, or one that is repeated, isn't an exact name, or is `value`
///
/// Doesn't check that the roles exist.
core::Result<api::Workflow> checkWorkflow(const api::Workflow &workflow,
                                          const QString &keptName = {});

} // namespace sb::domain
