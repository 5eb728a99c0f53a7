#pragma once

#include "shared/api/workflow.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns the workflow with a trimmed name and normalised channels. Fails with 422 invalid_value
/// and one detail per invalid member:
/// - an invalid name, unless it is the current name `keptName`
/// - a description of more than 4,000 characters
/// - a quorum outside 0 to 1,000
/// - more than two further groups, one with a role of another or a number outside 1 to 1,000, or
/// any
///   with a quorum of 0
/// - a lifetime outside 1 to 3,153,600,000 seconds
/// - a time for fresh logins other than 0 or 60 to 2,678,400 seconds
/// - an invalid channel
/// Does not check that the roles exist.
core::Result<api::Workflow> checkWorkflow(const api::Workflow &workflow,
                                          const QString &keptName = {});

} // namespace sb::domain
