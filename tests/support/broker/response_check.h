// Compares every answer of the server in a test with the published API description: status, error
// code and body. A difference fails the running test. Other answers are recorded as seen.
#pragma once

#include "server/platform/http/router.h"
#include "tests/support/programs/http_caller.h"

#include <memory>

namespace sb::test {

class ResponseCheck
{
public:
    /// Copies the table, so it may outlive the server.
    explicit ResponseCheck(http::RouteTable table)
        : m_table(std::make_shared<const http::RouteTable>(std::move(table))), m_router(*m_table)
    {}

    /// Returns the difference from the description, or an empty string.
    [[nodiscard]] QString errorTextOf(const Call &call, const Reply &reply) const;

    void operator()(const Call &call, const Reply &reply) const;

private:
    void note(const Call &call, const Reply &reply) const;

    std::shared_ptr<const http::RouteTable> m_table;
    http::Router m_router;
};

} // namespace sb::test
