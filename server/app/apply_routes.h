#pragma once

#include "server/platform/rest/routes.h"
#include "server/platform/transactions/unit_of_work.h"

#include <chrono>
#include <functional>

namespace sb::handlers {

struct ApplyParts
{
    const services::UnitOfWork &unitOfWork;
    /// Fails if the caller may not use the route of a call. Must not use the database.
    std::function<core::Result<void>(const Request &)> check = {};
    /// Admits and handles one call of the series.
    std::function<core::Result<Response>(Request &)> perform = {};
    /// Edits by others wait for a series, so it fails after this time. The time is longer than that
    /// of a dry run, so that calls which have passed one also fit.
    std::chrono::milliseconds timeout = std::chrono::seconds(10);
};

/// Copies `parts`. The route looks up its calls in `routes`, which must stay where it is.
void addApplyRoute(Routes &routes, const ApplyParts &parts);

} // namespace sb::handlers
