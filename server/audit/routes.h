#pragma once

namespace sb::domain {
struct PasswordLogins;
} // namespace sb::domain

namespace sb::services {
class AuditQuery;
class Authentication;
class UnitOfWork;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addAuditRoutes(Routes &routes, const services::AuditQuery &query,
                    const services::UnitOfWork &unitOfWork,
                    const services::Authentication &authentication);
void addReportRoutes(Routes &routes, const services::UnitOfWork &unitOfWork,
                     const domain::PasswordLogins &passwordLogins);

} // namespace sb::handlers
