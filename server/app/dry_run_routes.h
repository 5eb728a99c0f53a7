#pragma once

#include "server/platform/rest/routes.h"
#include "server/platform/transactions/dry_run.h"
#include "server/policies/coverage/coverage_query.h"
#include "server/policies/policy_admin.h"

#include <chrono>
#include <functional>
#include <optional>

namespace sb::handlers {

struct DryRunParts
{
    const services::DryRun &dryRun;
    const services::PolicyAdmin &policies;
    const services::CoverageQuery &coverage;
    /// Returns an error response if the caller isn't allowed to make the given inner call. Must not
    /// use the database.
    std::function<std::optional<Response>(const Request &)> refusal = {};
    /// Handles one call of the dry run.
    http::Pipeline pipeline = {};
    /// A dry run blocks other users' edits, so no more calls are started after this time.
    std::chrono::milliseconds timeout = std::chrono::seconds(5);
};

/// Copies `parts`. The handler looks up inner calls in `routes`, so `routes` must not be moved or
/// destroyed.
void addDryRunRoute(Routes &routes, const DryRunParts &parts);

} // namespace sb::handlers
