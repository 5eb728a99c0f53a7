#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/decide/request_emergency.h"

namespace sb::handlers {

class EmergencyHandler
{
public:
    /// `emergency` must outlive the handler. Without `pagesUrl`, requests have no link.
    EmergencyHandler(const services::RequestEmergency &emergency, QString pagesUrl)
        : m_emergency(emergency), m_pagesUrl(std::move(pagesUrl))
    {}

    [[nodiscard]] http::Response approve(const http::Request &request) const;
    [[nodiscard]] http::Response closeReview(const http::Request &request) const;

private:
    [[nodiscard]] http::Response answer(api::AccessRequest request) const;

    const services::RequestEmergency &m_emergency;
    QString m_pagesUrl;
};

} // namespace sb::handlers
