#pragma once

namespace sb::services {
class UnitOfWork;
}

namespace sb::handlers {

class Routes;

void addLockRoutes(Routes &routes, const services::UnitOfWork &unitOfWork);

} // namespace sb::handlers
