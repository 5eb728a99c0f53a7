// The lock files on a user's machine. `sbctl` and the console share them, and rely on nothing else
// to decide whether a secret is locked.
#pragma once

#include "shared/api/access_request.h"
#include "shared/lock/lock_file.h"
#include "shared/lock/order.h"

#include <optional>

namespace sb::lock {

/// Returns the path of `secret-broker` in the user's settings folder, without creating it.
[[nodiscard]] QString ownFolder();
/// Creates ownFolder() and a subfolder `name` that only the user can open. Returns the subfolder's
/// path.
[[nodiscard]] core::Result<QString> makeOwnFolder(const QString &name);

using OwnLocks = std::vector<LockFile>;

/// Reads all lock files. Fails if any of them is unreadable, because ignoring one could cause a
/// value to be sent as plaintext.
[[nodiscard]] core::Result<OwnLocks> readOwnLocks();
/// Stores a lock file. It replaces any files that have the same agent or an overlapping locked
/// place. Fails with InvalidValue if `file` has no locked places.
[[nodiscard]] core::Result<void> addOwnLock(const LockFile &file);
[[nodiscard]] core::Result<void> removeOwnLock(const LockFile &file);
/// Returns a sentence for each key that addOwnLock() would replace, and for each locked place that
/// it would drop. The user must agree to these first.
[[nodiscard]] QStringList lossesOf(const OwnLocks &known, const LockFile &file);

/// Returns the location that a draft names. The store and mount are unset if the draft doesn't
/// specify them.
[[nodiscard]] api::Location typedLocationOf(const api::AccessRequest &wanted);

/// Returns the locations that a name (shared/api/secret_name.h) could refer to, one for each
/// possible store type. Only the server knows which one is right. Parts that the name omits are
/// left unset.
[[nodiscard]] std::vector<api::Location> readingsOfName(const QString &name);

/// True if any interpretation of the name is in a locked place, even if it's spelled slightly
/// differently.
[[nodiscard]] bool mayNameLockedSecret(const OwnLocks &locks, const QString &name);

struct LockedSecret
{
    LockFile file = {};
    Place place = {};
    /// The secret's location, with the store and mount filled in from the place.
    api::Location secret = {};
};

/// Finds the lock for a draft or request, based on its provider, configuration, store and name. An
/// omitted store or mount matches any, and so does the store `default`. Returns nullopt if the
/// secret isn't locked. Fails if several places match, or if the name is a different spelling of a
/// locked one. After a failure, the caller must not send any value.
[[nodiscard]] core::Result<std::optional<LockedSecret>> findLock(const OwnLocks &locks,
                                                                 const api::AccessRequest &wanted);
[[nodiscard]] core::Result<std::optional<LockedSecret>> findLockAt(const OwnLocks &locks,
                                                                   const api::Location &secret);
/// Fails if the secret is locked. `what` names the unsupported action, and starts the error
/// message.
[[nodiscard]] core::Result<void> checkNotLocked(const OwnLocks &locks, const api::Location &secret,
                                                const QString &what);

/// True if the request may be for a locked secret. `unverified` is what the server claims about it.
/// The server can make the displayed name and location differ from the request's target, so all
/// three are checked.
[[nodiscard]] bool mayBeLocked(const OwnLocks &locks, const api::AccessRequest &unverified);

/// An order that a person may be asked to sign.
struct KnownOrder
{
    Order order = {};
    LockedSecret lock = {};
};

/// Verifies and returns a request's order. It must be valid, be for a place in `locks`, be signed
/// by its requester, and match the request. Returns nullopt if the request has no order and isn't
/// for a locked secret.
[[nodiscard]] core::Result<std::optional<KnownOrder>>
knownOrderOf(const OwnLocks &locks, const api::AccessRequest &unverified);

/// Returns the order of `unverifiedUndone`, after checking that `undo` refers to it by ID and is
/// for the same secret.
[[nodiscard]] core::Result<Order> undoneOrderOf(const Order &undo,
                                                const api::AccessRequest &unverifiedUndone);

} // namespace sb::lock
