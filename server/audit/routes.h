#pragma once

namespace sb::services {
class AuditQuery;
class Authentication;
class ReportExport;
class UnitOfWork;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addAuditRoutes(Routes &routes, const services::AuditQuery &query,
                    const services::UnitOfWork &unitOfWork,
                    const services::Authentication &authentication);
void addReportRoutes(Routes &routes, const services::ReportExport &reports);

} // namespace sb::handlers
