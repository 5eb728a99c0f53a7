#pragma once

namespace sb::services {
class SecretInventory;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addSecretRoutes(Routes &routes, const services::SecretInventory &inventory);
void addDiscoveryRoutes(Routes &routes, const services::SecretInventory &inventory);

} // namespace sb::handlers
