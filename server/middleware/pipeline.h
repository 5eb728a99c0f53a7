// Steps between the HTTP server and a handler: admission, rate limit, idempotency and entity tags.
#pragma once

#include "server/identity/login/session_uses.h"
#include "server/middleware/admission.h"
#include "server/middleware/rate_limit.h"
#include "server/platform/http/route.h"
#include "server/platform/transactions/idempotent_calls.h"

#include <exception>
#include <functional>

namespace sb::middleware {

/// Dependencies of the pipeline. All must outlive it.
struct PipelineParts
{
    const Admission &admission;
    RateLimit &rateLimit;
    services::SessionUses &sessionUses;
    const services::IdempotentCalls &idempotentCalls;
    const services::UnitOfWork &unitOfWork;
    /// Converts an exception into an error for the caller, and logs it.
    std::function<core::Error(const std::exception &, const domain::CallContext &)> errorOf;
};

class Pipeline
{
public:
    explicit Pipeline(PipelineParts parts) : m_parts(std::move(parts)) {}

    /// Handles a call. Never throws, and always returns a response. If the call has to wait, this
    /// runs again later.
    [[nodiscard]] http::Response handle(http::Request &request) const;
    /// Handles a call that is nested in another one. Rate limiting and auditing are left to the
    /// outer call. Exceptions from handlers are propagated.
    [[nodiscard]] http::Response handleInner(http::Request &request) const;
    /// Like `handleInner`, but for a call whose changes will be saved, so it may also require a
    /// fresh login.
    [[nodiscard]] core::Result<http::Response> performInner(http::Request &request) const;
    /// If the caller of the outer call may not use the route, returns the error response that
    /// `handleInner` would give. Otherwise, returns nullopt.
    [[nodiscard]] static std::optional<http::Response> refuseInner(const http::Request &request);
    /// Performs the checks that don't need the body. Returns the caller's name as it appears in the
    /// audit trail.
    [[nodiscard]] core::Result<QString> checkHead(const http::Request &request) const;

private:
    /// Runs one step of a call, and converts its errors into a response.
    [[nodiscard]] http::Response runStep(const http::Request &request, http::WorkerPool workerPool,
                                         const http::Handler &step) const;
    [[nodiscard]] core::Result<http::Response> run(http::Request &request) const;
    [[nodiscard]] core::Result<http::Response> runOnce(const http::Request &request,
                                                       const QByteArray &key) const;

    PipelineParts m_parts;
};

} // namespace sb::middleware
