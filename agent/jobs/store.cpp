#include "agent/jobs/store.h"

#include <algorithm>

namespace sb::agent {

Stores::const_iterator findStore(const Stores &stores, const QString &type, const QString &cluster)
{
    // At most one store of each type has no name: the one configured by environment variables.
    auto nameless = stores.end();
    auto only = stores.end();
    int number = 0;
    for (auto store = stores.begin(); store != stores.end(); ++store) {
        const Store &each = store->second;
        if (each.type != type)
            continue;
        if (!cluster.isEmpty() && each.cluster == cluster)
            return store;
        if (each.cluster.isEmpty())
            nameless = store;
        only = store;
        ++number;
    }
    return nameless == stores.end() && cluster.isEmpty() && number == 1 ? only : nameless;
}

bool hasDatabaseUsers(const Stores &stores)
{
    return std::ranges::any_of(stores, [](const auto &store) {
        return store.second.provider->databaseUsers() != nullptr;
    });
}

} // namespace sb::agent
