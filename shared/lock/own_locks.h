// The lock files on a person's machine. `sbctl` and the console share them, and decide from them
// alone whether a secret is locked.
#pragma once

#include "shared/api/access_request.h"
#include "shared/lock/lock_file.h"
#include "shared/lock/order.h"

#include <optional>

namespace sb::lock {

/// Returns `secret-broker` in the user's folder for settings. Creates nothing.
[[nodiscard]] QString ownFolder();
/// Creates ownFolder(), and in it the folder `name` that only the user can open. Returns its path.
[[nodiscard]] core::Result<QString> makeOwnFolder(const QString &name);

using OwnLocks = std::vector<LockFile>;

/// Fails if any file cannot be read. Without it, a value might be sent in plain.
[[nodiscard]] core::Result<OwnLocks> readOwnLocks();
/// Replaces the files that have the same agent, or a locked place that overlaps one of `file`.
/// Returns InvalidValue for a file without locked places.
[[nodiscard]] core::Result<void> addOwnLock(const LockFile &file);
[[nodiscard]] core::Result<void> removeOwnLock(const LockFile &file);
/// Returns a sentence for each key that addOwnLock() would replace, and for each place that it
/// would drop. People must agree to them first.
[[nodiscard]] QStringList lossesOf(const OwnLocks &known, const LockFile &file);

/// Returns the secret that a draft names. It has no store or mount where the draft has none.
[[nodiscard]] api::Location typedLocationOf(const api::AccessRequest &wanted);

/// Returns what a name (shared/api/secret_name.h) may mean, in each type of store that it allows.
/// Only the server knows which of them it is. The readings lack what the name leaves out.
[[nodiscard]] std::vector<api::Location> readingsOfName(const QString &name);

/// Whether any reading of the name lies in a locked place, or is another spelling of one.
[[nodiscard]] bool mayNameLockedSecret(const OwnLocks &locks, const QString &name);

struct LockedSecret
{
    LockFile file = {};
    Place place = {};
    /// With the store and mount of the place.
    api::Location secret = {};
};

/// Looks at the provider, configuration, store and name of a draft or request. A store or mount
/// that it leaves out matches any. Returns nullopt if the secret is not locked. Fails if several
/// places match, or if the name is another spelling of a locked one. No value may be sent then.
[[nodiscard]] core::Result<std::optional<LockedSecret>> findLock(const OwnLocks &locks,
                                                                 const api::AccessRequest &wanted);
[[nodiscard]] core::Result<std::optional<LockedSecret>> findLockAt(const OwnLocks &locks,
                                                                   const api::Location &secret);
/// Fails for a locked secret. `what` begins a sentence, and names what is not possible then.
[[nodiscard]] core::Result<void> checkNotLocked(const OwnLocks &locks, const api::Location &secret,
                                                const QString &what);

/// `unverified` is what the server claims about a request. People see its name and its location,
/// and the server can make these differ from its target, so all three are checked.
[[nodiscard]] bool mayBeLocked(const OwnLocks &locks, const api::AccessRequest &unverified);

/// An order that a person may be asked to sign.
struct KnownOrder
{
    Order order = {};
    LockedSecret lock = {};
};

/// Returns nullopt for a request that has no order and is for no locked secret. Otherwise the order
/// must be valid, be for a place in `locks`, have its requester's signature, and say the same as
/// the request.
[[nodiscard]] core::Result<std::optional<KnownOrder>>
knownOrderOf(const OwnLocks &locks, const api::AccessRequest &unverified);

/// Returns the order of `unverifiedUndone` if `undo` names it by its ID, and is for the same
/// secret.
[[nodiscard]] core::Result<Order> undoneOrderOf(const Order &undo,
                                                const api::AccessRequest &unverifiedUndone);

} // namespace sb::lock
