// Decides whether a lock file allows an order. The agent relies on these rules. The server and the
// clients use them to refuse early. Every error is NotInLock.
#pragma once

#include "shared/lock/lock_file.h"
#include "shared/lock/order.h"

namespace sb::lock {

enum class Role { Request, Approve, Emergency };

/// Returns `request@secret-broker`, `approve@secret-broker` or `emergency@secret-broker`.
[[nodiscard]] QString nameSpaceOf(Role role);

/// A signature that counts.
struct Signer
{
    QString name = {};
    Role role = Role::Request;
    QString signature = {};
};

/// Returns the locked place of the order, if the order is for the agent of this file.
[[nodiscard]] core::Result<Place> lockedPlaceOf(const LockFile &file, const Order &order);

/// Checks that a signature of this person in this role would count.
[[nodiscard]] core::Result<void> checkMaySign(const Place &place, const Order &order,
                                              const QString &name, Role role);

/// Returns who has signed, or why the signature does not count.
[[nodiscard]] core::Result<Signer> signerOf(const LockFile &file, const Order &order,
                                            const QString &signature);

/// Returns the signatures that count, one for each person and role. That of the requester must be
/// among them.
[[nodiscard]] core::Result<std::vector<Signer>> signersOf(const LockFile &file, const Order &order,
                                                          const QStringList &signatures);

/// The same, but they must also have the approvals of the place, or one in an emergency.
[[nodiscard]] core::Result<std::vector<Signer>>
checkApproved(const LockFile &file, const Order &order, const QStringList &signatures);

[[nodiscard]] core::Failure notInLock(const QString &why);

} // namespace sb::lock
