#include "server/inventory/routes.h"
#include "server/inventory/store_admin.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addStoreRoutes(Routes &routes, const services::StoreAdmin &stores)
{
    routes.get(paths::stores,
               {.permission = permissions::agentList,
                .query = {names::withForgotten, names::limit, names::cursor}},
               [&](const Request &request) {
                   const bool withForgotten = orRefuse(flagQuery(request, names::withForgotten));
                   return respondWithPage(request, [&](const auto &page) {
                       return orRefuse(stores.list(page, withForgotten));
                   });
               });

    routes.get(paths::store, {.permission = permissions::agentList}, [&](const Request &request) {
        return respondWith(orRefuse(stores.get(idOf(request))));
    });

    routes.put(paths::storeDiscovery, {.permission = permissions::jobCreate},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const auto edit = changeFrom<api::Store>(request);
                   return respondWith(orRefuse(stores.setDiscovery(request.call, id, edit)));
               });

    // The permission to create agents is enough, because it already lets the caller give a new
    // store any default mount.
    routes.put(paths::storeDefaultMount,
               {.permission = permissions::agentMint, .needsFreshLogin = true},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const QString mount = changeFrom<api::DefaultMountEdit>(request).defaultMount;
                   return respondWith(orRefuse(stores.confirmMount(request.call, id, mount)));
               });

    // The permission to create agents is enough, because it already lets the caller give a new
    // store any name.
    routes.put(paths::storeName, {.permission = permissions::agentMint, .needsFreshLogin = true},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const auto edit = changeFrom<api::StoreNameEdit>(request);
                   return respondWith(orRefuse(stores.rename(request.call, id, edit)));
               });

    routes.post(paths::storeDropAlias,
                {.permission = permissions::agentMint, .needsFreshLogin = true},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    const QString alias = changeFrom<api::StoreAliasDrop>(request).alias;
                    return respondWith(orRefuse(stores.dropAlias(request.call, id, alias)));
                });

    // This needs a fresh login too, because if a forgotten store is reported again, it gets its
    // default mount without a confirmation.
    routes.remove(paths::store, {.permission = permissions::agentRevoke, .needsFreshLogin = true},
                  [&](const Request &request) {
                      orRefuse(stores.forget(request.call, idOf(request)));
                      return Response::noContent();
                  });
}

} // namespace sb::handlers
