#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/query/overview_query.h"

namespace sb::handlers {

class OverviewHandler
{
public:
    /// `query` must outlive this object.
    explicit OverviewHandler(const services::OverviewQuery &query) : m_query(query) {}

    [[nodiscard]] http::Response get(const http::Request &request) const;

private:
    const services::OverviewQuery &m_query;
};

} // namespace sb::handlers
