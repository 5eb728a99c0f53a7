// The user's own orders, stored by request ID. Clients rely on these instead of the server's copy.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/lock/order.h"

#include <optional>

#include <QUuid>

namespace sb::lock {

struct KeptOrder
{
    Order order = {};
    /// The key for opening what the agent sends back. Empty once a read's values have been
    /// revealed.
    core::SecretBytes down = {};
};

/// Call this before sending an order. Checks that an order can be stored, and deletes orders that
/// expired more than 30 days ago.
[[nodiscard]] core::Result<void> prepareToKeep(core::Timestamp now);
/// Stores the order in a file that only the user can read. Returns Conflict if the request already
/// has another order.
[[nodiscard]] core::Result<void> keepOrder(const QUuid &requestId, const Order &order,
                                           const core::SecretBytes &down);
/// Returns nullopt if the request was not made on this machine.
[[nodiscard]] core::Result<std::optional<KeptOrder>> findKeptOrder(const QUuid &requestId);
[[nodiscard]] QList<QUuid> keptRequestIds();

/// Decrypts a value that the server revealed. Fails unless the order asked for that key.
[[nodiscard]] core::Result<core::SecretBytes>
openRevealed(const KeptOrder &kept, const QString &keyName, const core::SecretBytes &sealed);

} // namespace sb::lock
