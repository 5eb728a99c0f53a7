// What migrations have made of the names of stores, and of their agents. Only true right after
// them.
#pragma once

#include "server/platform/database/transaction.h"

#include <vector>

namespace sb::storage {

/// A name that has meant another store, or may have. Empty names are those of stores without one.
struct NameAfterUpgrade
{
    QString providerType = {};
    QString name = {};
    QString store = {};
    /// Otherwise requests for the name wait.
    bool isAlias = false;
};

namespace store_upgrade {

[[nodiscard]] bool isDone(Transaction &tx);
[[nodiscard]] std::vector<NameAfterUpgrade> listNames(Transaction &tx);
/// Counts the executed requests that name no store, and have got none.
[[nodiscard]] qint64 countWithoutStore(Transaction &tx);
/// Returns the name and the note of each agent that has lost a store and has not reported since.
[[nodiscard]] QStringList listEndedTies(Transaction &tx);

} // namespace store_upgrade

} // namespace sb::storage
