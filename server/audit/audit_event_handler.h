#pragma once

#include "server/audit/audit_query.h"
#include "server/identity/login/authentication.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class AuditEventHandler
{
public:
    /// All parameters must outlive this object.
    AuditEventHandler(const services::AuditQuery &query, const services::UnitOfWork &unitOfWork,
                      const services::Authentication &authentication)
        : m_query(query), m_unitOfWork(unitOfWork), m_authentication(authentication)
    {}

    /// Returns one page, newest first. With `Accept: application/x-ndjson` it returns all events,
    /// oldest first.
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response listActors(const http::Request &request) const;

private:
    [[nodiscard]] http::Response exportLines(const http::Request &request,
                                             const storage::AuditFilter &filter) const;

    const services::AuditQuery &m_query;
    const services::UnitOfWork &m_unitOfWork;
    const services::Authentication &m_authentication;
};

} // namespace sb::handlers
