// The route that tells which policy a request would get.
#pragma once

#include "server/http/request.h"
#include "server/http/response.h"
#include "server/services/policy_simulation.h"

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
