#pragma once

#include <optional>

#include <QStringList>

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
/// If `passwordUsers` is set, only those email addresses may log in with a password.
void addReportRoutes(Routes &routes, const services::UnitOfWork &unitOfWork,
                     const std::optional<QStringList> &passwordUsers);

} // namespace sb::handlers
