// Turns what a request says about its secret into the whole place, and that into the secret's row.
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
    /// The secret has rows that lack their mount.
    bool hasProvisionalRows = false;
    /// Any online agent can tell the keys of secrets.
    bool hasInspector = false;
    /// An agent has reported that the secret needs signed orders.
    bool isLocked = false;
    /// With only the places of the secret.
    domain::StoreLocks locks = {};
    /// The name that was sent is that of an earlier request, and no longer means its store.
    bool isNameOutdated = false;
    /// If no store has the name that was sent: the quoted names of those that the caller may use.
    QStringList otherStores = {};
};

/// What a request says about its secret.
struct NamedSecret
{
    /// As it was sent.
    domain::Location location = {};
    domain::ProjectEnvironment owner = {};
    /// An undo, a repeat reveal and kept values stay at the secret of this request.
    std::optional<QUuid> firstRequestId = {};
    /// It is an undo or a repeat reveal, which cannot go anywhere else.
    bool needsFirstStore = false;
    bool wantsUnnamedStore = false;
    /// An order names the store as this agent does.
    std::optional<QUuid> orderAgentId = {};
    api::RequestType type = api::RequestType::Patch;
};

/// Finds the store, fills in its default mount, and finds the environment. Returns
/// ClusterAmbiguous, EnvironmentMismatch or InvalidValue.
///
/// These errors reveal which secrets exist and who owns them. So it returns MissingPermission
/// without a text unless `isCovered` holds for a place that the request may mean, and names only
/// such places.
[[nodiscard]] core::Result<SecretPlace>
findPlace(storage::Transaction &tx, const NamedSecret &named,
          const std::function<bool(const domain::ScopeTarget &)> &isCovered);

/// The secret with some path in one store.
struct PlaceInStore
{
    /// With the environment that claims it.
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

/// Whether a policy or target would decide about the secret if its store, which has no name, had
/// one that no store has. Whoever wrote that rule may have meant this store.
[[nodiscard]] bool missesItsRule(storage::Transaction &tx, const NamedSecret &named,
                                 const domain::ScopeTarget &bare,
                                 const storage::SecretContext &context);

/// Returns the ID of the secret, and adds its row if there is none.
[[nodiscard]] QUuid secretAt(storage::Transaction &tx, const SecretPlace &found);

} // namespace sb::services
