// Inventory of discovered secrets, for users.
#pragma once

#include "server/inventory/secret_inventory.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class SecretHandler
{
public:
    explicit SecretHandler(const services::SecretInventory &inventory) : m_inventory(inventory) {}

    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;

private:
    const services::SecretInventory &m_inventory;
};

} // namespace sb::handlers
