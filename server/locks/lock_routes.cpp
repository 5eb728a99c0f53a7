#include "server/agents/agent_calls.h"
#include "server/locks/reported_locks.h"
#include "server/locks/routes.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addLockRoutes(Routes &routes, const services::UnitOfWork &unitOfWork)
{
    // An agent accepts a lock file of up to 256 KiB. Converted to JSON with its aliases expanded,
    // it can be up to twice that size.
    Route report = agentWork;
    report.bodyLimit = qint64{513} * 1024;

    routes.put(paths::agentLock, report, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader(body.root(), codec::Strictness::Lenient);
        const auto file = reader.object(u"lock");
        reader.require(u"lock");
        orRefuse(reader.finish());
        orRefuse(services::reportLock(unitOfWork, request.call, file.value().toQJson().toObject()));
        return Response::noContent();
    });
}

} // namespace sb::handlers
