// Queries for the `projects` table.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/project.h"

#include <map>
#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

namespace projects {

[[nodiscard]] std::optional<api::Project> find(Transaction &tx, const QUuid &id);
/// Locks the row until the transaction ends.
[[nodiscard]] std::optional<api::Project> findForUpdate(Transaction &tx, const QUuid &id);
/// Prevents deletion until the transaction ends. Returns false if the project does not exist.
[[nodiscard]] bool holdForUse(Transaction &tx, const QUuid &id);
[[nodiscard]] std::vector<api::Project> listAll(Transaction &tx);
/// In the same order as `listAll`.
[[nodiscard]] std::vector<api::Project> listByIds(Transaction &tx, const std::vector<QUuid> &ids);
/// Omits the projects that do not exist.
[[nodiscard]] std::map<QUuid, QString> namesOf(Transaction &tx, const std::vector<QUuid> &ids);
/// Lists the projects that are visible to at least one of the scopes, oldest first.
[[nodiscard]] domain::Page<api::Project>
page(Transaction &tx, const std::vector<domain::Scope> &scopes, const domain::PageRequest &page);
/// Returns false if the name is taken.
[[nodiscard]] bool insert(Transaction &tx, const api::Project &project);
void setStatus(Transaction &tx, const QUuid &id, api::ProjectStatus status);

} // namespace projects

} // namespace sb::storage
