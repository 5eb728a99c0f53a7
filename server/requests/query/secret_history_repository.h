// Finds the history of secrets in the tables access_requests and outside_changes.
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
    /// Only entries that name this key, or that may concern every key.
    std::optional<QString> key = {};
};

/// Exactly one member is set.
struct ChangeFilter
{
    /// Matches the ID of a change or of its set.
    std::optional<core::UuidRange> ids = {};
    std::optional<QUuid> setId = {};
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
    /// The secret's team may read the reason. Only set for a viewer who is on that team.
    bool sharesReason = false;
};

/// Lists the history, newest first, with keyset pagination on (at, id). With `isOnTeam`, it
/// includes everyone's changes.
[[nodiscard]] domain::Page<HistoryItem>
listSecretHistory(Transaction &tx, const RequestViewer &viewer, bool isOnTeam,
                  const HistoryFilter &filter, const domain::PageRequest &page);

/// Returns the IDs of the matching changes that were executed or have an unknown outcome, oldest
/// first.
[[nodiscard]] QList<QUuid> listFinishedChanges(Transaction &tx, const ChangeFilter &filter);

} // namespace sb::storage
