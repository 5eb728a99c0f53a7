#include "server/locks/lock_rules.h"

#include "shared/lock/order_keys.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

QStringList peopleWithOtherKeys(const lock::LockFile &file, const lock::LockFile &other)
{
    QStringList names = file.people.keys();
    names.removeIf([&](const QString &name) {
        const std::vector<lock::SshKey> known = other.people.value(name);
        return std::ranges::all_of(file.people.value(name), [&](const lock::SshKey &key) {
            return std::ranges::contains(known, key);
        });
    });
    return names;
}

core::Error signatureRequired(bool hasValues)
{
    QString message = u"This secret is locked. Get the lock file from the agent's operator, then "
                      u"use sbctl or the console."_s;
    if (hasValues)
        message += u" The server has already seen a value you sent, so choose a new one."_s;
    return {.code = core::ErrorCode::SignatureRequired, .message = message};
}

core::Result<void> checkEnoughApprovals(int ofWorkflow, int ofLock)
{
    if (ofWorkflow >= ofLock)
        return {};
    return core::failure(core::ErrorCode::Conflict,
                         u"The workflow requires fewer approvals (%1) than the lock file (%2). Ask "
                         u"an administrator to change one of them."_s.arg(ofWorkflow)
                             .arg(ofLock));
}

qint64 secondsWithinOrder(const api::AccessRequest &request, qint64 seconds, core::Timestamp now)
{
    if (!request.isSigned())
        return seconds;
    const auto order = lock::orderFrom(request.order.toUtf8());
    if (!order)
        return seconds;
    const core::Timestamp start = std::max(now, request.notBefore.value_or(now));
    return std::clamp<qint64>(core::Timestamp{order->until.micros - start.micros}.seconds(), 0,
                              seconds);
}

std::size_t sealBytesOf(const api::AccessRequest &request)
{
    return request.isSigned() ? lock::sealBytes : 0;
}

} // namespace sb::domain
