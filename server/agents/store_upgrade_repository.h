// What the migrations have decided about the names of stores, and about the stores of agents. The
// results are only true right after the migrations.
#pragma once

#include "server/platform/database/transaction.h"

#include <vector>

namespace sb::storage {

/// Before the upgrade, requests for `name` have reached `store`, or may have. An empty text stands
/// for the store without a name.
struct NameAfterUpgrade
{
    QString providerType = {};
    QString name = {};
    QString store = {};
    /// `name` is now an alias of `store`. Otherwise requests for `name` wait.
    bool isAlias = false;
};

namespace store_upgrade {

[[nodiscard]] bool isDone(Transaction &tx);
[[nodiscard]] std::vector<NameAfterUpgrade> listNames(Transaction &tx);
/// Counts the executed requests that name no store, and to which the migrations could not give a
/// store.
[[nodiscard]] qint64 countWithoutStore(Transaction &tx);
/// Returns the name and the note of each agent that has lost a store and has not reported since.
[[nodiscard]] QStringList listEndedTies(Transaction &tx);

} // namespace store_upgrade

} // namespace sb::storage
