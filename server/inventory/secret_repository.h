// Table secrets: secrets that agents have discovered.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/core/uuid_text.h"

#include <map>
#include <optional>
#include <vector>

#include <QJsonArray>
#include <QString>
#include <QStringList>

namespace sb::storage {

/// Secrets that a user may list.
struct SecretViewer
{
    /// Holds secret.list globally.
    bool all = false;
    /// Scopes of the user's other grants. They hold only known keys with non-empty text. A scope
    /// with anything else covers nothing and must be left out.
    QJsonArray scopes = {};
};

/// Absent members match everything.
struct SecretFilter
{
    std::optional<core::UuidRange> ids = {};
    std::optional<QString> clusterName = {};
    std::optional<QString> providerType = {};
    /// Plain text. No character is a wildcard.
    std::optional<QString> refPrefix = {};
    /// Plain words. The reference, cluster, mount or provider contains each of them, in any letter
    /// case.
    QStringList words = {};
    std::optional<QString> status = {};
    /// A secret must have all of them.
    QJsonObject labels = {};
};

/// Sorted by cluster, reference and id. `after` is the id of the last secret on the previous page.
struct SecretPageRequest
{
    int limit = 100;
    int offset = 0;
    std::optional<QUuid> after = {};
};

struct SecretPage
{
    std::vector<api::DiscoveredSecret> items = {};
    /// Number of secrets that match the filter, on all pages.
    std::int64_t total = 0;
    /// Id of the last secret if more follow.
    std::optional<QUuid> next = {};
};

namespace secrets {

/// Inserts or updates reported secrets: present, and seen now. `sightings` must contain each
/// reference once. Returns the ids by reference.
[[nodiscard]] std::map<QString, QUuid> upsert(Transaction &tx, const domain::DiscoveryReport &place,
                                              const std::vector<domain::SecretSighting> &sightings);

/// Records that an agent has no access to these secrets, or to whole folders (with a slash at
/// the end). Known secrets there do not become missing for another period.
void excuse(Transaction &tx, const domain::DiscoveryReport &place, const QStringList &refs);

[[nodiscard]] SecretPage list(Transaction &tx, const SecretViewer &viewer,
                              const SecretFilter &filter, const SecretPageRequest &page);
/// Returns nullopt if the secret does not exist or the viewer may not see it.
[[nodiscard]] std::optional<api::DiscoveredSecret> find(Transaction &tx, const SecretViewer &viewer,
                                                        const QUuid &id);

/// Number of secrets that became missing, by cluster and provider.
struct GoneMissing
{
    QString clusterName = {};
    QString providerType = {};
    int count = 0;
};

/// Marks at most `limit` present secrets as missing that were neither seen nor excused for
/// `seconds`.
[[nodiscard]] std::vector<GoneMissing> markMissing(Transaction &tx, std::int64_t seconds,
                                                   int limit);

} // namespace secrets

} // namespace sb::storage
