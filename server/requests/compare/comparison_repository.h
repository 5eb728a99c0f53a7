// The secrets that a comparison covers, and how far agents have got with reading them.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/compare/comparison_rules.h"

#include <QSet>

namespace sb::storage {

struct FolderContents
{
    /// The full paths of the present secrets, including those in subfolders.
    QStringList refs = {};
    /// True if a discovery has listed the folder and all its subfolders.
    bool isDiscovered = false;
};

/// Each function takes one statement. Places must have a store, and results are in their order.
namespace comparisons {

/// Returns the database's time at the start of the transaction.
[[nodiscard]] core::Timestamp now(Transaction &tx);
/// Takes each place's path as a prefix, and lists up to `limit` secrets for it.
[[nodiscard]] std::vector<FolderContents>
listFolders(Transaction &tx, const std::vector<domain::ScopeTarget> &folders, int limit);
[[nodiscard]] std::vector<domain::SecretLookup>
findLookups(Transaction &tx, const std::vector<domain::ScopeTarget> &places, core::Timestamp since);
/// Adds a row for each place that has none. Lists don't show it until an agent finds the secret.
void addRows(Transaction &tx, const std::vector<domain::ScopeTarget> &places);
/// Returns whether agents still have to read one of the secrets.
[[nodiscard]] bool isAnyAwaited(Transaction &tx, const QSet<QUuid> &ids, core::Timestamp since);

} // namespace comparisons

} // namespace sb::storage
