// A person's own orders, by the ID of their request. Clients go by these, not by the server's copy.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/lock/order.h"

#include <optional>

#include <QUuid>

namespace sb::lock {

struct KeptOrder
{
    Order order = {};
    /// Empty once the values of a read are revealed.
    core::SecretBytes down = {};
};

/// Call it before an order is sent. Checks that one can be kept, and deletes those that have ended
/// more than 30 days ago.
[[nodiscard]] core::Result<void> prepareToKeep(core::Timestamp now);
/// Stores the order in a file that only the user can read. Returns Conflict if the request already
/// has another order.
[[nodiscard]] core::Result<void> keepOrder(const QUuid &requestId, const Order &order,
                                           const core::SecretBytes &down);
/// Returns nullopt if the request was not made on this machine.
[[nodiscard]] core::Result<std::optional<KeptOrder>> findKeptOrder(const QUuid &requestId);
[[nodiscard]] QList<QUuid> keptRequestIds();

/// Opens a value that the server has revealed. It must be one that the order asks for.
[[nodiscard]] core::Result<core::SecretBytes>
openRevealed(const KeptOrder &kept, const QString &keyName, const core::SecretBytes &sealed);

} // namespace sb::lock
