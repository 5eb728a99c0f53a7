// Reveals values by the order that this machine has kept, not by what the server says.
#pragma once

#include "shared/client/broker_client.h"
#include "shared/lock/kept_orders.h"

#include <memory>

namespace sb::console {

/// Null for a request whose values are not sealed.
using OrderOfValues = std::shared_ptr<const lock::KeptOrder>;

/// After an error, no value of the request may be revealed here.
[[nodiscard]] core::Result<OrderOfValues> orderToReveal(const api::AccessRequest &unverified);

/// `keyName` is the one under which the value is shown. A sealed value opens only for its own.
[[nodiscard]] client::ResponseCallback<client::RevealedValue>
opening(const OrderOfValues &kept, const QString &keyName,
        client::ResponseCallback<client::RevealedValue> done);

/// Removes the key that opens the values. Call it when none is left to reveal.
[[nodiscard]] core::Result<void> forgetKeyOfValues(const QUuid &requestId,
                                                   const OrderOfValues &kept);

} // namespace sb::console
