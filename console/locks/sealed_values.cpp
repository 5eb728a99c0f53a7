#include "console/locks/sealed_values.h"

#include "shared/lock/distrust.h"

namespace sb::console {

using client::ApiResult;
using core::failure;
using core::Result;

Result<OrderOfValues> orderToReveal(const api::AccessRequest &unverified)
{
    const auto locks = lock::readOwnLocks();
    if (!locks)
        return failure(locks);
    auto kept = lock::findKeptOrder(unverified.id);
    if (!kept)
        return failure(kept);
    std::optional<lock::KeptOrder> &own = *kept;
    if (const auto may = lock::checkMayReveal(*locks, own, unverified); !may)
        return failure(may);
    return own ? OrderOfValues(std::make_shared<lock::KeptOrder>(std::move(*own)))
               : OrderOfValues();
}

ApiResult<core::SecretBytes> openValue(const OrderOfValues &kept, client::RevealedValue revealed)
{
    if (!kept)
        return std::move(revealed.value);
    auto value = lock::openRevealed(*kept, revealed.keyName, revealed.value);
    if (!value)
        return client::apiFailure(client::ApiError::malformed(value.error().message, 0));
    return std::move(*value);
}

Result<void> forgetKeyOfValues(const QUuid &requestId, const OrderOfValues &kept)
{
    if (!kept)
        return {};
    return lock::keepOrder(requestId, kept->order, {});
}

} // namespace sb::console
