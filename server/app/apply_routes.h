#pragma once

#include "server/platform/rest/routes.h"
#include "server/platform/transactions/unit_of_work.h"

#include <chrono>
#include <functional>

namespace sb::handlers {

struct ApplyParts
{
    const services::UnitOfWork &unitOfWork;
    /// Checks that the caller may use the route of an inner call. Must not use the database.
    std::function<core::Result<void>(const Request &)> check = {};
    /// Admits and handles one call of the series.
    std::function<core::Result<Response>(Request &)> perform = {};
    /// Applying a series of calls blocks other users' edits, so the series fails after this time.
    /// It's longer than the dry run's timeout, so that a series that passed a dry run also finishes
    /// in time.
    std::chrono::milliseconds timeout = std::chrono::seconds(10);
};

/// Copies `parts`. The handler looks up inner calls in `routes`, so `routes` must not be moved or
/// destroyed.
void addApplyRoute(Routes &routes, const ApplyParts &parts);

} // namespace sb::handlers
