// Resolves a request's secret reference to a full place (store, mount and environment), then finds
// the secret's row for that place.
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
    /// Has no `storeId` if the store doesn't exist.
    domain::ScopeTarget place = {};
    /// Unset if the place has no row yet.
    std::optional<QUuid> secretId = {};
    /// An agent has listed, read or written the secret. It may be missing now.
    bool wasSeen = false;
    /// The store has a row for the secret's path, but the row's mount is not known yet.
    bool hasProvisionalRows = false;
    /// At least one online agent, for any store, can list a secret's keys.
    bool hasInspector = false;
    /// An agent has reported that the secret needs signed orders.
    bool isLocked = false;
    /// The lock files of the store's agents, with only the entries that cover this secret.
    domain::StoreLocks locks = {};
    /// Why a request can't be submitted although its place is known. This is only set if the store
    /// isn't in use yet, and doesn't keep anyone from previewing the place's rules.
    std::optional<core::Error> storeRefusal = {};
};

/// How a request identifies its secret.
struct NamedSecret
{
    /// As submitted.
    domain::Location location = {};
    /// The project and environment that the requester expects. They're only checked, and never
    /// determine the place.
    domain::ProjectEnvironment owner = {};
    /// The earlier request behind an undo, a repeat reveal, or a correction that keeps values. The
    /// new request inherits its store and mount unless it specifies its own.
    std::optional<QUuid> firstRequestId = {};
    /// The request is an undo or a repeat reveal, and so must go to the store of the earlier
    /// request.
    bool needsFirstStore = false;
    /// The request is for the store with the empty alias, which is or once was `default`.
    bool wantsUnnamedStore = false;
    /// The agent that the signed order is for. The order uses the store name reported by this
    /// agent, which may differ from the store's name on the server.
    std::optional<QUuid> orderAgentId = {};
    api::RequestType type = api::RequestType::Patch;
};

/// Finds the store, fills in its default mount, and finds the environment. Returns
/// ClusterAmbiguous, EnvironmentMismatch or InvalidValue.
///
/// These errors reveal which secrets exist and who owns them, so the function returns
/// MissingPermission with no message unless `isCovered` is true for a place that the request could
/// refer to. Errors only mention places for which `isCovered` is true. If it's only true for the
/// project and environment that the request specifies, the error is EnvironmentMismatch, wherever
/// the secret really belongs.
[[nodiscard]] core::Result<SecretPlace>
findPlace(storage::Transaction &tx, const NamedSecret &named,
          const std::function<bool(const domain::ScopeTarget &)> &isCovered);

/// Returns true if the secret is locked in the store that `sent` names or, if there is no such
/// store, in the store `default`. Ignores stores where `isCovered` is false for the secret.
[[nodiscard]] bool
mayBeLockedSecret(storage::Transaction &tx, const domain::Location &sent,
                  const std::function<bool(const domain::ScopeTarget &)> &isCovered);

/// A path's place in one store, whether or not a secret exists there.
struct PlaceInStore
{
    /// Includes the environment that claims the place.
    domain::ScopeTarget place = {};
    domain::StoreCandidate candidate = {};
    bool isOnlyOfType = false;
    /// The next two members have the same meaning as in SecretPlace.
    std::optional<QUuid> secretId = {};
    bool wasSeen = false;
};

/// Returns one entry for each store with the provider type of `sent`, which must not specify a
/// store. If `onlyStore` is set, returns only that store's entry and treats it as the only store of
/// its type.
[[nodiscard]] std::vector<PlaceInStore> placesInStores(storage::Transaction &tx,
                                                       const domain::Location &sent,
                                                       const std::optional<QUuid> &onlyStore);

/// Returns true if the store of `place` is `default`, and a policy or target would apply to the
/// secret if the store had one of `context.unknownNames`. The rule's author may have meant this
/// store, so the request must not fall back to other rules.
[[nodiscard]] bool missesStoreNameOfRule(storage::Transaction &tx, const domain::ScopeTarget &place,
                                         api::RequestType type,
                                         const storage::SecretContext &context);

/// Returns the ID of the secret, and adds its row if there is none. Its store must exist.
[[nodiscard]] QUuid secretAt(storage::Transaction &tx, const SecretPlace &found);

} // namespace sb::services
