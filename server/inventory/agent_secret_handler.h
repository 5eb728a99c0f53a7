// Inventory reports of agents (docs/agent-protocol.md).
#pragma once

#include "server/inventory/secret_inventory.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class AgentSecretHandler
{
public:
    explicit AgentSecretHandler(const services::SecretInventory &inventory) : m_inventory(inventory)
    {}

    [[nodiscard]] http::Response report(const http::Request &request) const;

private:
    const services::SecretInventory &m_inventory;
};

} // namespace sb::handlers
