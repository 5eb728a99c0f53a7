#include "server/platform/transactions/current_actor.h"

#include "server/platform/common/permission_rules.h"
#include "server/platform/transactions/caller_repository.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::Result;

namespace {

/// Other callers have no login that could end: the system, clients that have yet to log in, and
/// agents, whose rights end with their claims.
bool hasLogin(const domain::Caller &actor)
{
    return actor.sessionId || actor.tokenId;
}

Result<domain::Caller> readAgain(storage::Transaction &tx, const domain::Caller &actor)
{
    auto now = actor.tokenId
                   ? storage::callers::findByTokenId(tx, *actor.tokenId)
                   : storage::callers::findBySession(tx, actor.sessionId.value(), actor.id);
    if (!now)
        return core::failure(ErrorCode::Unauthenticated,
                             u"The login or API token is unknown, has expired or was revoked."_s);
    return std::move(*now);
}

} // namespace

Result<domain::Caller> currentActor(storage::Transaction &tx, const domain::CallContext &call,
                                    const QString &gate)
{
    tx.noteCallerRead();
    if (!hasLogin(call.actor))
        return call.actor;
    auto now = readAgain(tx, call.actor);
    if (now && !gate.isEmpty() && !now->holdsGlobally(gate))
        return domain::lacksGlobally(gate);
    return now;
}

Result<void> checkCallerAgain(storage::Transaction &tx, const domain::CallContext &call)
{
    if (tx.isCallerRead() || !hasLogin(call.actor))
        return {};
    const auto now = readAgain(tx, call.actor);
    if (!now)
        return core::failure(now);
    const auto isKept = [&](const domain::Grant &grant) {
        return std::find(now->grants.begin(), now->grants.end(), grant) != now->grants.end();
    };
    if (now->tokenPermissions == call.actor.tokenPermissions &&
        std::all_of(call.actor.grants.begin(), call.actor.grants.end(), isKept))
        return {};
    return core::failure(ErrorCode::MissingPermission,
                         u"Your permissions were changed during this call. Try again."_s);
}

} // namespace sb::services
