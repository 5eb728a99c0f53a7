// Queries for the `environments`, `environment_targets` and `environment_watches` tables.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/key_page.h"
#include "server/platform/database/transaction.h"
#include "server/projects/environment_match.h"
#include "server/projects/watch_gap.h"

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

namespace environments {

/// Prevents deletion until the transaction ends. Returns false if the environment does not
/// exist.
[[nodiscard]] bool lockExisting(Transaction &tx, const QUuid &id);
/// Lists the targets that match any of the references, for all providers.
[[nodiscard]] std::vector<domain::EnvironmentClaim> listClaimsOn(Transaction &tx,
                                                                 const QStringList &secretRefs);
[[nodiscard]] std::vector<domain::EnvironmentClaim> listAllClaims(Transaction &tx);
/// Returns the claims whose prefix is inside the folder or contains it, ignoring ASCII case, in the
/// same order as `listAllClaims`. Also includes the first claim for each store and mount, because
/// those affect all folders.
[[nodiscard]] std::vector<domain::EnvironmentClaim> listClaimsForFolder(Transaction &tx,
                                                                        const QString &folder);
/// If the target uses an alias for its store, replaces it with the store's current name, which is
/// what claims use.
[[nodiscard]] api::EnvironmentTarget withTodaysName(Transaction &tx, api::EnvironmentTarget target);
/// Whether both lists have the same targets, apart from using different names for the same stores.
[[nodiscard]] bool differOnlyInStoreNames(Transaction &tx,
                                          std::vector<api::EnvironmentTarget> before,
                                          std::vector<api::EnvironmentTarget> after);

// The functions below return environments with the locations that they claim.
[[nodiscard]] std::optional<api::Environment> find(Transaction &tx, const QUuid &id);
/// Locks the row until the transaction ends.
[[nodiscard]] std::optional<api::Environment> findForUpdate(Transaction &tx, const QUuid &id);
/// Lists all environments without their watches, sorted by project and name.
[[nodiscard]] std::vector<api::Environment> listAll(Transaction &tx);
/// Sorted by project and name.
[[nodiscard]] std::vector<api::Environment> listInProjects(Transaction &tx,
                                                           const std::vector<QUuid> &projectIds);
/// Lists the environments that are visible to at least one of the scopes, limited to one project if
/// `projectId` is set. The sort keys are project and name.
[[nodiscard]] domain::KeyPage<api::Environment> page(Transaction &tx,
                                                     const std::vector<domain::Scope> &scopes,
                                                     const std::optional<QUuid> &projectId,
                                                     const domain::KeyPageRequest &page);

/// Inserts the environment without targets. Returns false if the project already has one with
/// this name.
[[nodiscard]] bool insert(Transaction &tx, const api::Environment &environment);
void setType(Transaction &tx, const QUuid &id, api::EnvironmentType type);
/// Sets or removes the environment's watch, and increments the environment's revision.
void setWatch(Transaction &tx, const QUuid &id, const std::optional<api::WatchRule> &watch);
/// Lists up to 100 gaps for each environment whose watch has this origin. Each gap is paired with
/// the environment's name, as `project/environment`.
[[nodiscard]] std::vector<std::pair<QString, domain::WatchGap>>
listWatchGaps(Transaction &tx, domain::WatchOrigin origin);
/// Finds the environments in which outside changes aren't detected. Only includes those that belong
/// to an active project and are visible to these scopes.
[[nodiscard]] domain::UnwatchedEnvironments findUnwatched(Transaction &tx,
                                                          const std::vector<domain::Scope> &scopes);
[[nodiscard]] bool noticesOutsideChanges(Transaction &tx, const QUuid &projectId,
                                         const QString &name);
/// Deletes the environment, along with its targets and its watch.
void remove(Transaction &tx, const QUuid &id);
/// Serializes changes of targets until the transaction ends.
void lockClaims(Transaction &tx);
/// Replaces the environment's targets and increments its revision. The caller must check that no
/// other environment claims them.
void replaceTargets(Transaction &tx, const QUuid &id,
                    const std::vector<api::EnvironmentTarget> &targets);
/// Keeps `protect` from treating the latest revision as a manual edit. Earlier edits still count.
void advanceProtectedRevision(Transaction &tx, const api::Environment &environment);

} // namespace environments

} // namespace sb::storage
