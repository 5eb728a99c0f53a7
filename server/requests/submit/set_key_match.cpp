#include "server/requests/submit/set_key_match.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/submit/request_values.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/checks/pem_blocks.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace sb::services {

using core::Result;
using domain::SecretWrap;
using storage::Transaction;

namespace {

/// Returns the wraps of the other pending members that have a single checked value.
Result<std::vector<SecretWrap>> otherSingleValues(Transaction &tx, const QUuid &correctedId)
{
    const auto corrected = storage::requests::open(tx, correctedId);
    if (!corrected || !corrected->request.setId)
        return std::vector<SecretWrap>();
    const domain::StoredSet set = storage::sets::get(tx, *corrected->request.setId);
    QList<QUuid> memberIds;
    for (const domain::SetMember &member : set.members) {
        if (member.isPending() && member.id != correctedId)
            memberIds.append(member.id);
    }
    const auto checked = storage::wraps::listCheckResults(tx, memberIds);
    QList<QUuid> wrapIds;
    for (const SecretWrap &wrap : checked) {
        if (std::ranges::count(checked, wrap.requestId, &SecretWrap::requestId) == 1)
            wrapIds.append(wrap.id);
    }
    auto wraps = storage::wraps::findMany(tx, wrapIds);
    std::erase_if(wraps, [](const SecretWrap &wrap) { return wrap.shreddedAt.has_value(); });
    return wraps;
}

} // namespace

Result<bool> mismatchesRestOfSet(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                                 const domain::CallContext &call, const QUuid &correctedId,
                                 const core::SecretBytes &value)
{
    const auto wraps =
        unitOfWork.read(call, [&](Transaction &tx) { return otherSingleValues(tx, correctedId); });
    if (!wraps)
        return core::failure(wraps);
    if (wraps->empty())
        return false;
    std::vector<core::SecretBytes> others;
    others.reserve(wraps->size());
    std::vector<const core::SecretBytes *> values;
    crypto::WrapOpener opener(kms);
    for (const SecretWrap &wrap : *wraps) {
        auto other = openValue(opener, wrap);
        if (!other)
            return core::failure(other);
        values.push_back(&others.emplace_back(std::move(*other)));
    }
    const auto paddedEnd = std::chrono::steady_clock::now() + paddedKeyMatchTime;
    // A mismatch between two other members is already recorded there.
    const bool isBetweenOthers = checks::findMismatchedKey(values).has_value();
    values.push_back(&value);
    const bool isMismatched = !isBetweenOthers && checks::findMismatchedKey(values).has_value();
    std::this_thread::sleep_until(paddedEnd);
    return isMismatched;
}

} // namespace sb::services
