// Completes what a request says about its secret to a place with store, mount and environment. Then
// finds the secret's row for that place.
#pragma once

#include "server/locks/store_locks.h"
#include "server/platform/database/transaction.h"
#include "server/requests/submit/secret_context.h"
#include "server/requests/submit/store_choice.h"
#include "shared/api/access_request.h"

#include <functional>

namespace sb::services {

struct SecretPlace
{
    domain::ScopeTarget place = {};
    /// Unset if the place has no row yet.
    std::optional<QUuid> secretId = {};
    /// An agent has listed, read or written the secret. It may be missing now.
    bool wasSeen = false;
    /// The store has a row with the secret's path whose mount is not known yet.
    bool hasProvisionalRows = false;
    /// At least one online agent, of whatever store, can report the keys of a secret.
    bool hasInspector = false;
    /// An agent has reported that the secret needs signed orders.
    bool isLocked = false;
    /// The lock files of the store's agents, with only the entries that cover this secret.
    domain::StoreLocks locks = {};
    /// The request has the store name of an earlier request, and that name no longer means the
    /// earlier request's store.
    bool isNameOutdated = false;
    /// If the name that was sent means no store: the quoted names of the stores in which the caller
    /// may request the secret.
    QStringList otherStores = {};
};

/// What a request says about its secret.
struct NamedSecret
{
    /// As it was sent.
    domain::Location location = {};
    domain::ProjectEnvironment owner = {};
    /// The earlier request of an undo, of a repeat reveal, or of a correction that keeps values.
    /// The new request takes the store and mount from there, unless it names others.
    std::optional<QUuid> firstRequestId = {};
    /// The request is an undo or a repeat reveal, and so must go to the store of the earlier
    /// request.
    bool needsFirstStore = false;
    bool wantsUnnamedStore = false;
    /// The agent that the order is for. The order has the name that this agent reports for the
    /// store, which may not be the store's name on the server.
    std::optional<QUuid> orderAgentId = {};
    api::RequestType type = api::RequestType::Patch;
};

/// Finds the store, fills in its default mount, and finds the environment. Returns
/// ClusterAmbiguous, EnvironmentMismatch or InvalidValue.
///
/// These errors reveal which secrets exist and who owns them. So the function returns
/// MissingPermission without a text, unless `isCovered` holds for a place that the request may
/// mean. An error names only places for which `isCovered` holds.
[[nodiscard]] core::Result<SecretPlace>
findPlace(storage::Transaction &tx, const NamedSecret &named,
          const std::function<bool(const domain::ScopeTarget &)> &isCovered);

/// The place that one path has in one store, whether or not a secret exists there.
struct PlaceInStore
{
    /// Includes the environment that claims the place.
    domain::ScopeTarget place = {};
    domain::StoreCandidate candidate = {};
    bool isOnlyOfType = false;
    /// As in SecretPlace.
    std::optional<QUuid> secretId = {};
    bool wasSeen = false;
};

/// Returns one entry for each store of the type. `sent` names no store. With `onlyStore`, returns
/// only the entry for that store, which then counts as the only one of its type.
[[nodiscard]] std::vector<PlaceInStore> placesInStores(storage::Transaction &tx,
                                                       const domain::Location &sent,
                                                       const std::optional<QUuid> &onlyStore);

/// Whether the store of `bare` has no name, and a policy or target would decide about the secret if
/// the store had one of `context.unknownNames`. The author of that rule may have meant this store,
/// so the request must not get other rules.
[[nodiscard]] bool missesStoreNameOfRule(storage::Transaction &tx, const NamedSecret &named,
                                         const domain::ScopeTarget &bare,
                                         const storage::SecretContext &context);

/// Returns the ID of the secret, and adds its row if there is none.
[[nodiscard]] QUuid secretAt(storage::Transaction &tx, const SecretPlace &found);

} // namespace sb::services
