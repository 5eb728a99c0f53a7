// Merges two stores that are really the same.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

namespace store_merges {

/// Deletes the store `from`, and moves its names, agents, secrets and requests to `into`. The open
/// requests of both stores are detached from their store, so that they're checked again before an
/// agent gets them.
///
/// `served` is either `from` or `into`. The merged store takes its current agents, default mount
/// and settings from `served`. All agents of the other store become former agents.
void merge(Transaction &tx, const QUuid &from, const QUuid &into, const QUuid &served);

/// Returns whether two environments claim the same location in the store, using different names for
/// the store.
[[nodiscard]] bool hasRivalTargets(Transaction &tx, const QUuid &storeId);

} // namespace store_merges

} // namespace sb::storage
