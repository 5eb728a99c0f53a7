#include "server/identity/login/session_admin.h"

#include "server/identity/login/session_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/not_found.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::UserSession;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

Result<void> checkMayManageSessions(const domain::Caller &actor, const QUuid &userId)
{
    if (actor.holdsGlobally(model::permissions::userEdit))
        return {};
    if (userId != actor.id)
        return notVisible(u"user");
    if (!actor.sessionId)
        return failure(ErrorCode::Forbidden,
                       u"An API token needs the user.edit permission for this action. To view or "
                       u"end your own sessions, log in instead."_s);
    return {};
}

} // namespace

/// Locking the user's row makes us wait for any session that is being opened.
Result<void> SessionAdmin::lockSessions(Transaction &tx, const domain::CallContext &call,
                                        const QUuid &userId) const
{
    if (const auto may = checkMayManageSessions(call.actor, userId); !may)
        return may;
    const bool isKnown = storage::users::findForUpdate(tx, userId).has_value();
    const auto actor = currentActor(tx, call);
    if (!actor)
        return failure(actor);
    if (const auto may = checkMayManageSessions(*actor, userId); !may)
        return may;
    return isKnown ? Result<void>() : Result<void>(notVisible(u"user"));
}

Result<domain::Page<UserSession>> SessionAdmin::list(const domain::CallContext &call,
                                                     const QUuid &userId,
                                                     const domain::PageRequest &page) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<domain::Page<UserSession>> {
        if (const auto may = checkMayManageSessions(call.actor, userId); !may)
            return failure(may);
        auto sessions = storage::sessions::listOf(tx, userId, page);
        if (sessions.items.empty() && !storage::users::find(tx, userId))
            return notVisible(u"user");
        for (UserSession &session : sessions.items)
            session.isCurrent = session.id == call.actor.sessionId;
        return sessions;
    });
}

Result<void> SessionAdmin::end(const domain::CallContext &call, const QUuid &userId,
                               const QUuid &sessionId) const
{
    const auto ended = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        if (const auto may = lockSessions(tx, call, userId); !may)
            return failure(may);
        const auto session = storage::sessions::revokeOf(tx, userId, sessionId);
        if (!session)
            return notFound(u"session");
        return Audited<bool>(true,
                             AuditEvent{.action = u"session.end"_s,
                                        .resource = userResource(userId),
                                        .metadata = {{u"session_id"_s, core::toText(sessionId)},
                                                     {u"program"_s, session->program},
                                                     {u"host"_s, session->host},
                                                     {u"address"_s, session->address},
                                                     {u"sessions_ended"_s, 1}}});
    });
    return ended ? Result<void>() : Result<void>(failure(ended));
}

Result<int> SessionAdmin::endOthers(const domain::CallContext &call, const QUuid &userId) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<int>> {
        if (const auto may = lockSessions(tx, call, userId); !may)
            return failure(may);
        const int ended = storage::sessions::revokeAllOf(tx, userId, call.actor.sessionId);
        if (ended == 0)
            return MaybeAudited<int>{};
        return MaybeAudited<int>{.value = ended,
                                 .events = {{.action = u"session.end"_s,
                                             .resource = userResource(userId),
                                             .metadata = {{u"sessions_ended"_s, ended}}}}};
    });
}

} // namespace sb::services
