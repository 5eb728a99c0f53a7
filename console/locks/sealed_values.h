// Reveals values based on the order that this machine saved when it sent the request, instead of
// trusting the server.
#pragma once

#include "shared/client/broker_client.h"
#include "shared/lock/kept_orders.h"

#include <memory>

namespace sb::console {

/// The saved order that is needed to decrypt a request's values. Null if the values aren't sealed.
using OrderOfValues = std::shared_ptr<const lock::KeptOrder>;

/// Returns the kept order that is needed to decrypt the request's values. If this fails, none of
/// them may be revealed on this machine.
[[nodiscard]] core::Result<OrderOfValues> orderToReveal(const api::AccessRequest &unverified);

/// Returns the value, decrypted if it's sealed. A sealed value only decrypts with its own key name.
[[nodiscard]] client::ApiResult<core::SecretBytes> openValue(const OrderOfValues &kept,
                                                             client::RevealedValue revealed);

/// Deletes the key that decrypts the values. Call it once there are no more values to reveal.
[[nodiscard]] core::Result<void> forgetKeyOfValues(const QUuid &requestId,
                                                   const OrderOfValues &kept);

} // namespace sb::console
