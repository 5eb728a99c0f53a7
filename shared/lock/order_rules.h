// Decides whether a lock file allows an order. The agent relies on these rules, while the server
// and the clients use them to fail early. Every error is NotInLock.
#pragma once

#include "shared/lock/lock_file.h"
#include "shared/lock/order.h"

namespace sb::lock {

enum class Role { Request, Approve, Emergency };

/// Returns `request@secret-broker`, `approve@secret-broker` or `emergency@secret-broker`.
[[nodiscard]] QString nameSpaceOf(Role role);

/// A valid signature, and who made it.
struct Signer
{
    QString name = {};
    Role role = Role::Request;
    QString signature = {};
};

/// Returns the locked place that contains the order's secret. Fails if there is none, or if the
/// order is for a different agent.
[[nodiscard]] core::Result<Place> lockedPlaceOf(const LockFile &file, const Order &order);

/// Checks that this person's signature in this role would count.
[[nodiscard]] core::Result<void> checkMaySign(const Place &place, const Order &order,
                                              const QString &name, Role role);

/// Verifies a signature and returns who made it. Fails with the reason if the signature doesn't
/// count.
[[nodiscard]] core::Result<Signer> signerOf(const LockFile &file, const Order &order,
                                            const QString &signature);

/// Returns the signatures that count, at most one for each person and role. Fails unless the
/// requester's is among them.
[[nodiscard]] core::Result<std::vector<Signer>> signersOf(const LockFile &file, const Order &order,
                                                          const QStringList &signatures);

/// Like `signersOf`, but also requires the place's number of approvals, or one emergency approval.
[[nodiscard]] core::Result<std::vector<Signer>>
checkApproved(const LockFile &file, const Order &order, const QStringList &signatures);

[[nodiscard]] core::Failure notInLock(const QString &why);

} // namespace sb::lock
