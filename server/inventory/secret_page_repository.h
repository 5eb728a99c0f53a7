// Reads one row of the table secrets with all that is known about it, and changes its settings.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_facts.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/api/secret_details.h"

#include <optional>
#include <vector>

namespace sb::storage {

struct SecretRow
{
    /// Has the members that are columns.
    api::SecretDetails details = {};
    /// Has no project and no environment yet.
    domain::ScopeTarget place = {};
    domain::SecretDates dates = {};
    domain::SecretFacts facts = {};
    bool changeWaits = false;
};

/// The place has no project and no environment yet.
struct SecretAtPlace
{
    QUuid id = {};
    domain::ScopeTarget place = {};
};

/// Reads the result of the SQL function sb_secret_facts.
[[nodiscard]] domain::SecretFacts secretFactsFrom(const QJsonObject &facts);

namespace secret_pages {

/// Also finds a secret by the ID of a row that is merged into it.
[[nodiscard]] std::optional<SecretRow> find(Transaction &tx, const QUuid &id);
/// Returns the latest request that has deleted the secret, or may have.
[[nodiscard]] std::optional<domain::SecretDeletion> findDeletion(Transaction &tx, const QUuid &id);
/// Lists the secrets that have `name` below a target of the project's other environments, by
/// environment. A more precise target may claim some of them.
[[nodiscard]] std::vector<SecretAtPlace> listNamesakes(Transaction &tx, const QUuid &projectId,
                                                       const QString &environment,
                                                       const QString &name);
/// Whether a discovery has listed the place of a secret that has no row.
[[nodiscard]] bool isUnseen(Transaction &tx, const std::optional<QUuid> &storeId,
                            const api::Location &location);
void setDue(Transaction &tx, const QUuid &id, const api::SecretDueEdit &due);
void setWatch(Transaction &tx, const QUuid &id, bool watchesOutsideChanges);
/// Ends the mark of a change outside. Returns false unless that is the one noticed at this time.
[[nodiscard]] bool acknowledge(Transaction &tx, const QUuid &id, core::Timestamp noticedAt,
                               const QUuid &userId);

} // namespace secret_pages

} // namespace sb::storage
