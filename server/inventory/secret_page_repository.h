// Reads everything that is known about one row of the table secrets, and changes its settings.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_facts.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/api/secret_details.h"

#include <optional>
#include <vector>

#include <QHash>
#include <QSet>

namespace sb::storage {

struct SecretRow
{
    /// Only the members that come from columns are set.
    api::SecretDetails details = {};
    /// The project and environment aren't set yet.
    domain::ScopeTarget place = {};
    domain::SecretDates dates = {};
    domain::SecretFacts facts = {};
    bool changeWaits = false;
};

/// A secret's ID and place. The place's project and environment aren't set yet.
struct SecretAtPlace
{
    QUuid id = {};
    domain::ScopeTarget place = {};
};

/// Returns the SQL columns of a row `s` of secrets that secretPlaceFrom() reads, and its `id`.
[[nodiscard]] QString secretPlaceColumns();
[[nodiscard]] domain::ScopeTarget secretPlaceFrom(const Row &row);
/// Reads the result of the SQL function sb_secret_facts.
[[nodiscard]] domain::SecretFacts secretFactsFrom(const QJsonObject &facts);

namespace secret_pages {

/// Returns the secret. `id` may also be the ID of a row that was merged into it.
[[nodiscard]] std::optional<SecretRow> find(Transaction &tx, const QUuid &id);
/// Returns the place of each secret, without its project and environment. `ids` may also contain
/// the IDs of merged rows.
[[nodiscard]] QHash<QUuid, domain::ScopeTarget> findPlaces(Transaction &tx, const QSet<QUuid> &ids);
/// Returns the latest request that deleted the secret, or may have deleted it.
[[nodiscard]] std::optional<domain::SecretDeletion> findDeletion(Transaction &tx, const QUuid &id);
/// Lists the secrets whose path is `name` relative to a target of one of the project's other
/// environments, sorted by environment. Some of them may actually be claimed by a more specific
/// target.
[[nodiscard]] std::vector<SecretAtPlace> listNamesakes(Transaction &tx, const QUuid &projectId,
                                                       const QString &environment,
                                                       const QString &name);
/// Returns whether a discovery has covered this location, but no secret is known to be present
/// there.
[[nodiscard]] bool isUnseen(Transaction &tx, const std::optional<QUuid> &storeId,
                            const api::Location &location);
void setDue(Transaction &tx, const QUuid &id, const api::SecretDueEdit &due);
void setWatch(Transaction &tx, const QUuid &id, bool watchesOutsideChanges);
/// Clears the secret's “changed outside” mark. Returns false unless the mark is for the change that
/// was detected at `noticedAt`.
[[nodiscard]] bool acknowledge(Transaction &tx, const QUuid &id, core::Timestamp noticedAt,
                               const QUuid &userId);

} // namespace secret_pages

} // namespace sb::storage
