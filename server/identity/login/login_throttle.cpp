#include "server/identity/login/login_throttle.h"

#include "server/identity/login/call_rate_repository.h"
#include "server/platform/common/address_block.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

namespace {

QString subjectOf(const QString &address)
{
    return u"login:"_s + addressBlock(address);
}

} // namespace

Result<void> LoginThrottle::admit(const domain::CallContext &call) const
{
    using Wait = std::optional<int>;
    const QString subject = subjectOf(call.peerAddress);
    const auto wait =
        m_unitOfWork.write(call, [&](storage::Transaction &tx) -> Result<Unaudited<Wait>> {
            return Unaudited<Wait>{AuditExemption::LoginCounters,
                                   storage::call_rates::take(tx, subject, m_perMinute)};
        });
    if (!wait)
        return failure(wait);
    if (!*wait)
        return {};
    return failure(
        core::Error{.code = core::ErrorCode::RateLimited,
                    .message = u"Too many login attempts from this IP address. Try again later."_s,
                    .retryAfterSeconds = **wait});
}

void LoginThrottle::refund(storage::Transaction &tx, const QString &address) const
{
    storage::call_rates::giveBack(tx, subjectOf(address), m_perMinute);
}

} // namespace sb::services
