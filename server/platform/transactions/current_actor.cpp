#include "server/platform/transactions/current_actor.h"

#include "server/platform/common/permission_rules.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::Result;

namespace {

core::Failure loginEnded()
{
    return core::failure(ErrorCode::Unauthenticated,
                         u"Your login or API token is invalid, has expired or was revoked."_s);
}

} // namespace

bool hasLogin(const domain::Caller &actor)
{
    return actor.sessionId || actor.tokenId;
}

Result<domain::Caller> currentActor(storage::Transaction &tx, const domain::CallContext &call,
                                    const QString &gate)
{
    tx.noteCallerRead();
    if (!hasLogin(call.actor))
        return call.actor;
    const domain::Caller &actor = call.actor;
    auto now = actor.tokenId
                   ? storage::callers::findByTokenId(tx, *actor.tokenId)
                   : storage::callers::findBySession(tx, actor.sessionId.value(), actor.id);
    if (!now)
        return loginEnded();
    if (!gate.isEmpty() && !now->holdsGlobally(gate))
        return domain::lacksGlobally(gate);
    return std::move(*now);
}

Result<void> checkRightsKept(const domain::Caller &before,
                             const std::optional<storage::LoginRights> &now)
{
    if (!now)
        return loginEnded();
    const auto isKept = [&](const domain::Grant &grant) {
        return std::ranges::contains(now->grants, grant);
    };
    if (now->tokenPermissions == before.tokenPermissions &&
        std::all_of(before.grants.begin(), before.grants.end(), isKept))
        return {};
    return core::failure(ErrorCode::MissingPermission,
                         u"Your permissions changed while this call was in progress. Try again."_s);
}

} // namespace sb::services
