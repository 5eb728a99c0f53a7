// Finds and names secret stores. A store has a type and a name, which may be empty.
#pragma once

#include "cli/core/session.h"
#include "shared/api/store.h"

#include <vector>

namespace sb::cli {

/// Returns the stores, oldest first. Ends the command if they can't be listed.
[[nodiscard]] std::vector<api::Store> fetchStores(Session &session,
                                                  const client::Query &filters = {});

/// Returns `vault “eu-1”`, or `vault (no name)`.
[[nodiscard]] QString storeTitle(const QString &providerType, const QString &name);

[[nodiscard]] inline QString storeTitle(const api::Store &store)
{
    return storeTitle(store.providerType, store.name);
}

/// Returns the server's note about the default mount, and the command that confirms a new one.
[[nodiscard]] QString mountAdvice(const api::Store &store);

} // namespace sb::cli
