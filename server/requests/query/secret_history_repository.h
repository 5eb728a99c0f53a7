// Finds a page of the history of a secret in the tables access_requests and outside_changes.
#pragma once

#include "server/requests/access_request_repository.h"

namespace sb::storage {

struct HistoryFilter
{
    QUuid secretId = {};
    /// A type of requests. Changes outside count as `patch`.
    std::optional<QString> type = {};
    /// Inclusive.
    std::optional<core::Timestamp> since = {};
};

struct HistoryItem
{
    /// Of the request or the change outside.
    QUuid id = {};
    core::Timestamp at = {};
    /// Empty for a request.
    QString outsideKind = {};
};

/// Newest first, keyset (at, id).
[[nodiscard]] domain::Page<HistoryItem> listSecretHistory(Transaction &tx,
                                                          const RequestViewer &viewer,
                                                          const HistoryFilter &filter,
                                                          const domain::PageRequest &page);

} // namespace sb::storage
