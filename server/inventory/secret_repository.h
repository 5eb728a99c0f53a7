// Lists the secrets that agents have found or written (table secrets).
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/core/uuid_text.h"

#include <optional>
#include <vector>

#include <QJsonArray>
#include <QString>
#include <QStringList>

namespace sb::storage {

/// Secrets that a user may list.
struct SecretViewer
{
    /// True if the user has secret.list globally.
    bool all = false;
    /// The scopes of the user's other grants. Each must contain only known keys with non-empty
    /// values. Any other scope covers nothing, and must be left out.
    QJsonArray scopes = {};
};

/// Absent members match everything.
struct SecretFilter
{
    std::optional<core::UuidRange> ids = {};
    std::optional<QString> clusterName = {};
    /// The IDs of the stores that have `clusterName` as an alias. Unset if there is none.
    std::optional<QStringList> renamedStores = {};
    std::optional<QString> providerType = {};
    /// Matched literally, without wildcards.
    std::optional<QString> refPrefix = {};
    /// Literal search words. Each must occur in the reference, cluster, mount or provider, ignoring
    /// case. A word that contains a slash may start with the mount.
    QStringList words = {};
    /// The words as they were typed, if decoding changed them in `words`. Either list may match.
    QStringList typedWords = {};
    /// The store type and store that a secret name among the search words specifies, if any.
    std::optional<QString> typeInName = {};
    std::optional<QUuid> storeInName = {};
    /// Also search for the words in key names.
    bool withKeys = false;
    std::optional<core::Timestamp> dueBefore = {};
    bool changedOutside = false;
    std::optional<QString> status = {};
    /// A secret must have all of these labels.
    QJsonObject labels = {};
    /// If true, only matches secrets that are present and whose keys are unknown.
    bool lacksKeys = false;
};

/// Sorted by `order`, and then by cluster, reference and id. `after` is the id of the last secret
/// on the previous page.
struct SecretPageRequest
{
    int limit = 100;
    int offset = 0;
    std::optional<QUuid> after = {};
    api::SecretOrder order = api::SecretOrder::Name;
    /// When sorting by due date, the previous page's SecretPage::lastSortKey. We can't look it up
    /// again, because the due date of that page's last secret may have changed since.
    std::int64_t afterSortKey = 0;
};

struct ListedSecret : api::DiscoveredSecret
{
    domain::SecretDates dates = {};
    /// True if the secret is missing because a request deleted it.
    bool isDeleted = false;
};

/// SQL columns of a row `s` of secrets, for `secretDatesFrom`.
inline const QString secretDateColumns = QStringLiteral(uR"(
    s.own_due_at, s.never_due, s.expires_at_source, s.is_age_exact, s.provider_type AS dated_type,
    CASE WHEN s.status = 'present' THEN coalesce(s.changed_at, s.first_seen_at) END AS old_since )");
[[nodiscard]] domain::SecretDates secretDatesFrom(const Row &row);

/// SQL condition: an open request would give the secret `s` a new value.
inline const QString hasWaitingChange = QStringLiteral(uR"(
    EXISTS (SELECT FROM secrets o JOIN access_requests r ON r.secret_id = o.id
            WHERE o.provider_type = s.provider_type AND o.secret_ref = s.secret_ref AND coalesce(o.merged_into, o.id) = s.id
              AND r.type = 'patch' AND r.status IN ('pending', 'approved') AND r.expires_at > now()
              AND r.undoes_id IS NULL AND NOT r.removed_keys @> r.target_keys) )");

struct SecretPage
{
    std::vector<ListedSecret> items = {};
    /// Number of secrets that match the filter, on all pages.
    std::int64_t total = 0;
    /// The ID of the page's last secret, if there are more pages.
    std::optional<QUuid> next = {};
    std::int64_t lastSortKey = 0;
    /// For a search that includes keys, the number of secrets whose keys are unknown and couldn't
    /// be searched.
    std::int64_t withUnknownKeys = 0;
};

namespace secrets {

[[nodiscard]] SecretPage list(Transaction &tx, const SecretViewer &viewer,
                              const SecretFilter &filter, const SecretPageRequest &page);
/// Counts the viewer's secrets that are overdue or changed outside. Leaves `text` empty.
[[nodiscard]] api::SecretsSummary summarise(Transaction &tx, const SecretViewer &viewer,
                                            core::Timestamp now);
/// Returns nullopt if the secret does not exist or the viewer may not see it.
[[nodiscard]] std::optional<ListedSecret> find(Transaction &tx, const SecretViewer &viewer,
                                               const QUuid &id);
/// Returns the first present secret whose path starts with the location's path and a slash.
[[nodiscard]] std::optional<QUuid> findFirstBelow(Transaction &tx, const QUuid &storeId,
                                                  const api::Location &location);
/// Sets each secret's `matchingKeys` to at most five keys that contain one of the words.
void addMatchingKeys(Transaction &tx, std::vector<ListedSecret> &secrets, const QStringList &words);
/// Returns whether a row with this ID exists, even if lists don't show it.
[[nodiscard]] bool exists(Transaction &tx, const QUuid &id);

} // namespace secrets

} // namespace sb::storage
