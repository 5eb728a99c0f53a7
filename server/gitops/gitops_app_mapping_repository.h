// Queries for the `gitops_app_mappings` table. Deleted mappings keep their rows.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/gitops.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

namespace app_mappings {

/// Returns false if a live mapping of the same application has the same rules.
[[nodiscard]] bool insert(Transaction &tx, const api::GitopsAppMapping &mapping);
/// Lists live mappings by application name. The cursor identifies the last row of the previous
/// page.
[[nodiscard]] domain::Page<api::GitopsAppMapping> list(Transaction &tx,
                                                       const domain::PageRequest &page);
/// Lists the live mappings of live endpoints that might match this provider and path. The caller
/// still has to check each one with domain::mappingMatches.
[[nodiscard]] std::vector<api::GitopsAppMapping>
listCandidates(Transaction &tx, const QString &providerType, const QString &effectiveRef);

/// Deletes a live mapping and returns it. Returns nullopt if there is none.
[[nodiscard]] std::optional<api::GitopsAppMapping> remove(Transaction &tx, const QUuid &id);
/// Deletes all live mappings of an endpoint and returns them.
[[nodiscard]] std::vector<api::GitopsAppMapping> removeByEndpoint(Transaction &tx,
                                                                  const QUuid &endpointId);

} // namespace app_mappings

} // namespace sb::storage
