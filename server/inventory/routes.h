#pragma once

#include <QString>

namespace sb::services {
class SecretInventory;
class SecretPages;
class StoreAdmin;
class UnitOfWork;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addSecretRoutes(Routes &routes, const services::SecretInventory &inventory);
/// If `pagesUrl` is empty, responses don't include a link to the secret's page.
void addSecretPageRoutes(Routes &routes, const services::SecretPages &pages,
                         const QString &pagesUrl);
void addStoreRoutes(Routes &routes, const services::StoreAdmin &stores);
void addDiscoveryRoutes(Routes &routes, const services::UnitOfWork &unitOfWork);

} // namespace sb::handlers
