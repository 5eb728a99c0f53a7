#include "console/locks/sealed_values.h"

#include "console/locks/known_locks.h"
#include "console/style/tr.h"
#include "shared/lock/order_request.h"

namespace sb::console {

using client::ApiResult;
using core::failure;
using core::Result;

Result<OrderOfValues> orderToReveal(const api::AccessRequest &request)
{
    auto kept = lock::findKeptOrder(request.id);
    if (!kept)
        return failure(kept);
    if (std::optional<lock::KeptOrder> &own = *kept)
        return OrderOfValues(std::make_shared<lock::KeptOrder>(std::move(*own)));
    const auto locked = ownLockAt(lock::shownLocationOf(request));
    if (!locked)
        return failure(locked);
    if (*locked || request.isSigned())
        return failure(core::ErrorCode::SignatureRequired,
                       tr("This secret is locked. Only the machine that has signed the request can "
                          "reveal its values. Reveal them there, or request them again here."));
    return OrderOfValues();
}

client::PeopleCallback<client::RevealedValue>
opening(const OrderOfValues &kept, const QString &keyName,
        client::PeopleCallback<client::RevealedValue> done)
{
    return [kept, keyName, done = std::move(done)](ApiResult<client::RevealedValue> answer) {
        if (!answer || !kept)
            return done(std::move(answer));
        auto value = lock::openRevealed(*kept, keyName, answer->value);
        if (!value)
            return done(client::apiFailure(client::ApiError::malformed(value.error().message, 0)));
        answer->value = std::move(*value);
        done(std::move(answer));
    };
}

Result<void> forgetKeyOfValues(const QUuid &requestId, const OrderOfValues &kept)
{
    // A change needs the key for its receipt.
    if (!kept || !kept->order.isRead() || kept->down.isEmpty())
        return {};
    return lock::keepOrder(requestId, kept->order, {});
}

} // namespace sb::console
