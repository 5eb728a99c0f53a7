#include "server/handlers/simulation_handler.h"

#include "server/handlers/object_answer.h"
#include "server/handlers/request_body.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response SimulationHandler::simulate(const Request &request) const
{
    return answerWith(orRefuse(m_simulation.simulate(request.call, simulationFrom(request))));
}

} // namespace sb::handlers
