// Finds a page of the history of a secret in the tables access_requests and outside_changes.
#pragma once

#include "server/requests/access_request_repository.h"

namespace sb::storage {

struct HistoryFilter
{
    QUuid secretId = {};
    /// A request type. Outside changes count as `patch`.
    std::optional<QString> type = {};
    /// Inclusive. An earlier read also matches if one of its values was revealed since then.
    std::optional<core::Timestamp> since = {};
};

/// The keys of a read, grouped by what happened to their values.
struct ReadValues
{
    QStringList revealed = {};
    std::optional<core::Timestamp> firstRevealAt = {};
    /// The requester can still reveal these.
    QStringList waiting = {};
    std::optional<core::Timestamp> waitingUntil = {};
    QStringList deleted = {};
};

struct HistoryItem
{
    /// ID of the request or outside change.
    QUuid id = {};
    core::Timestamp at = {};
    /// Empty for a request.
    QString outsideKind = {};
    /// Name of the person who acknowledged the outside change.
    QString acknowledgedBy = {};
    std::optional<core::Timestamp> acknowledgedAt = {};
    ReadValues values = {};
};

/// Lists the history, newest first, with keyset pagination on (at, id).
[[nodiscard]] domain::Page<HistoryItem> listSecretHistory(Transaction &tx,
                                                          const RequestViewer &viewer,
                                                          const HistoryFilter &filter,
                                                          const domain::PageRequest &page);

} // namespace sb::storage
