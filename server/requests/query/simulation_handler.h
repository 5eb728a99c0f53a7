// The route that tells which policy a request would get.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/query/policy_simulation.h"

namespace sb::handlers {

class SimulationHandler
{
public:
    explicit SimulationHandler(const services::PolicySimulation &simulation)
        : m_simulation(simulation)
    {}

    [[nodiscard]] http::Response simulate(const http::Request &request) const;

private:
    const services::PolicySimulation &m_simulation;
};

} // namespace sb::handlers
