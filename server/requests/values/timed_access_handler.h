#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/values/timed_access.h"

namespace sb::handlers {

class TimedAccessHandler
{
public:
    /// Without `pagesUrl`, requests have no link.
    TimedAccessHandler(const services::TimedAccess &access, QString pagesUrl)
        : m_access(access), m_pagesUrl(std::move(pagesUrl))
    {}

    [[nodiscard]] http::Response revealAgain(const http::Request &request) const;
    [[nodiscard]] http::Response end(const http::Request &request) const;

private:
    [[nodiscard]] http::Response answer(api::AccessRequest request, int status) const;

    const services::TimedAccess &m_access;
    QString m_pagesUrl;
};

} // namespace sb::handlers
