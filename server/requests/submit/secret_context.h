// What the database knows about the secret of a submission: its stores, and who may own it.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/store_place.h"
#include "server/projects/environment_match.h"
#include "shared/api/project.h"

#include <optional>
#include <vector>

#include <QHash>
#include <QMap>
#include <QUuid>

namespace sb::storage {

struct ProjectFacts
{
    bool isActive = false;
    /// Keyed by the environment's name.
    QMap<QString, api::EnvironmentType> environmentTypes = {};
};

using domain::StoreFacts;

/// A row of the table secrets with the same store type and path, in any store and mount.
struct NamesakeRow
{
    QUuid id = {};
    std::optional<QUuid> storeId = {};
    QString clusterName = {};
    std::optional<QString> kvMount = {};
    bool isPresent = false;
    /// An agent has reported the secret as present or as missing.
    bool wasSeen = false;
};

/// The location of an earlier request's secret.
struct FirstPlace
{
    std::optional<QUuid> storeId = {};
    bool isStoreForgotten = false;
    /// The name of the store in the earlier request.
    std::optional<QString> clusterName = {};
    /// The secret's mount. Set only if the earlier request didn't specify one.
    std::optional<QString> kvMount = {};
};

struct SecretContext
{
    /// The store with the ID or name that was asked for.
    std::optional<StoreFacts> resolvedStore = {};
    /// A request has added `resolvedStore`, and no agent has served it yet.
    bool awaitsAgent = false;
    /// Only if `resolvedStore` is unset: all stores of the type that are in use, oldest first.
    std::vector<StoreFacts> stores = {};
    /// Only if `resolvedStore` is unset: the name that was asked for. If none was and the type has
    /// no store, the name that its first store should get.
    std::optional<QString> missingStore = {};
    /// A request may add `missingStore`.
    bool mayAddStore = false;
    std::vector<NamesakeRow> rows = {};
    /// Store names that are used by policies and targets for this type but don't match any store.
    /// Set only if one of the stores above is `default`.
    QStringList unknownNames = {};
    bool hasInspector = false;
    /// At least one agent has a lock file, for any store.
    bool hasLocks = false;
    /// The environment targets for this store type whose prefix matches the secret's path.
    /// environment_match.h checks their other conditions.
    std::vector<domain::EnvironmentClaim> claims = {};
    /// The projects of the claims, plus the project specified in the request if it exists.
    QHash<QUuid, ProjectFacts> projects = {};
};

/// Loads the stores, secret rows, claims and projects that are relevant to `location`. If `storeId`
/// is set, the store name in `location` is ignored.
[[nodiscard]] SecretContext findSecretContext(Transaction &tx, const domain::Location &location,
                                              const std::optional<QUuid> &storeId,
                                              const std::optional<QUuid> &namedProject);

struct StoreAndClaims
{
    /// Like SecretContext::resolvedStore, but `isListed` may be missing.
    std::optional<domain::StoreFacts> store = {};
    std::vector<domain::EnvironmentClaim> claims = {};
};

/// Loads only the part of a SecretContext that decides which rule applies, which is much cheaper.
[[nodiscard]] StoreAndClaims findStoreAndClaims(Transaction &tx, const domain::Location &location,
                                                const std::optional<QUuid> &storeId);

/// Returns nullopt if there is no such request for a store of this type.
[[nodiscard]] std::optional<FirstPlace> findFirstPlace(Transaction &tx, const QUuid &requestId,
                                                       const QString &providerType);

} // namespace sb::storage
