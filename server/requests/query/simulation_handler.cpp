#include "server/requests/query/simulation_handler.h"

#include "server/platform/rest/object_response.h"
#include "server/requests/request_body.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response SimulationHandler::simulate(const Request &request) const
{
    return respondWith(orRefuse(m_simulation.simulate(request.call, simulationFrom(request))));
}

} // namespace sb::handlers
