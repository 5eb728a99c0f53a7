// Reports what the migrations decided about store names and about which stores agents serve. The
// results are only accurate right after the migrations have run.
#pragma once

#include "server/platform/database/transaction.h"

#include <vector>

namespace sb::storage {

/// Records that before the upgrade, requests for `name` went to `store`, or may have. An empty
/// string stands for the unnamed store.
struct NameAfterUpgrade
{
    QString providerType = {};
    QString name = {};
    QString store = {};
    /// True if `name` is now an alias of `store`. If false, requests for `name` are on hold.
    bool isAlias = false;
};

namespace store_upgrade {

[[nodiscard]] bool isDone(Transaction &tx);
[[nodiscard]] std::vector<NameAfterUpgrade> listNames(Transaction &tx);
/// Counts the executed requests that name no store and that the migrations couldn't assign to one.
[[nodiscard]] qint64 countWithoutStore(Transaction &tx);
/// Returns the name and the note of each agent that lost a store in the upgrade and hasn't reported
/// since.
[[nodiscard]] QStringList listEndedTies(Transaction &tx);

} // namespace store_upgrade

} // namespace sb::storage
