#pragma once

#include "server/platform/http/router.h"
#include "server/platform/transactions/dry_run.h"
#include "server/policies/policy_admin.h"
#include "shared/api/dry_run.h"

#include <chrono>
#include <functional>
#include <optional>

namespace sb::handlers {

class DryRunHandler
{
public:
    /// Returns the response to a call if the caller may not make it. Must not use the database.
    using Refusal = std::function<std::optional<http::Response>(const http::Request &)>;

    /// No further call starts after `longest`, because edits by others wait for a dry run. Both
    /// services must outlive this object.
    DryRunHandler(const services::DryRun &dryRun, const services::PolicyAdmin &policies,
                  std::chrono::milliseconds longest = std::chrono::seconds(5))
        : m_dryRun(dryRun), m_policies(policies), m_longest(longest)
    {}

    /// Sets the routes that dry runs can call, and what refuses or handles a call to one of them.
    /// Call this only before the first request. `routes` must outlive this object.
    void open(const http::RouteTable &routes, Refusal refusal, http::Pipeline pipeline);

    [[nodiscard]] http::Response perform(const http::Request &request) const;

private:
    [[nodiscard]] http::Request requestOf(const http::Request &outer, const api::DryRunCall &call,
                                          std::size_t at) const;
    [[nodiscard]] api::DryRun answersTo(const http::Request &outer,
                                        const std::vector<api::DryRunCall> &calls) const;
    void addFindings(const http::Request &outer, api::DryRun &result) const;

    const services::DryRun &m_dryRun;
    const services::PolicyAdmin &m_policies;
    std::chrono::milliseconds m_longest;
    std::optional<http::Router> m_router;
    Refusal m_refusal;
    http::Pipeline m_pipeline;
};

} // namespace sb::handlers
