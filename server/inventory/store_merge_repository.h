// Makes one store of two that are the same.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

namespace store_merges {

/// Deletes the store `from`. Its names, agents, secrets and requests go to `into`. The open
/// requests of both lose their store, so that they are checked again before an agent gets them.
///
/// `served` is one of the two. `into` ends up with its current agents, its default mount and its
/// settings. All agents of the other one are former agents.
void merge(Transaction &tx, const QUuid &from, const QUuid &into, const QUuid &served);

/// Whether two environments claim one location of the store, each under another of its names.
[[nodiscard]] bool hasRivalTargets(Transaction &tx, const QUuid &storeId);

} // namespace store_merges

} // namespace sb::storage
