#include "server/identity/oidc/identity_admin.h"

#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/id_token_rules.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/users/account_takeover.h"
#include "server/platform/common/not_found.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

core::Failure notLinked()
{
    return failure(ErrorCode::NotFound, u"This user is not linked to the identity provider."_s);
}

core::Failure wouldLoseEmergencyPassword()
{
    return failure(ErrorCode::WrongState,
                   u"This is an emergency account, and linking it would remove its password. "
                   u"Remove it from SB_PASSWORD_LOGIN_USERS and restart the server first."_s);
}

} // namespace

Result<api::UserIdentity> IdentityAdmin::get(const QUuid &userId) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::UserIdentity> {
        if (!storage::users::find(tx, userId))
            return notFound(u"user");
        auto identity = storage::user_identities::find(tx, m_issuer, userId);
        if (!identity)
            return notLinked();
        return std::move(*identity);
    });
}

QStringList IdentityAdmin::warningsFor(const domain::Caller &user) const
{
    if (m_issuer.isEmpty() || user.kind != domain::IdentityKind::Person ||
        !m_unitOfWork.readOnce(
            [&](Transaction &tx) { return storage::group_roles::hasTooManyGroups(tx, user.id); }))
        return {};
    return {u"You are in too many groups to fit in the identity provider's token, so your roles "
            u"from groups are suspended, except for groups reported by SCIM. Ask an administrator "
            u"to %1. After that, your next login will restore your roles."_s.arg(
                domain::tooManyGroupsFix)};
}

Result<api::AccessResponse> IdentityAdmin::link(const domain::CallContext &call,
                                                const QUuid &userId, const QString &subject) const
{
    if (m_issuer.isEmpty())
        return failure(ErrorCode::WrongState,
                       u"No identity provider is configured on this server. Set SB_OIDC_ISSUER."_s);
    // Callers can't link their own account here, because a stolen session could then be turned into
    // a permanent way to log in.
    if (userId == call.actor.id)
        return failure(ErrorCode::Forbidden,
                       u"To link your own account, log in with the identity provider and enter "
                       "your password there."_s);
    if (!domain::isSubject(subject))
        return failure(ErrorCode::InvalidValue, u"must be 1 to 255 characters"_s, u"/subject"_s);
    return m_unitOfWork.write(
        call, [&](Transaction &tx) -> Result<MaybeAudited<api::AccessResponse>> {
            // LastAdmin takes a lock that prevents the user from gaining permissions between our
            // check and the link.
            const LastAdmin lastAdmin(tx);
            const auto actor = currentActor(tx, call, model::permissions::userEdit);
            if (!actor)
                return failure(actor);
            const auto user = storage::users::findForUpdate(tx, userId);
            if (!user)
                return notFound(u"user");
            if (user->user.isService())
                return failure(ErrorCode::WrongState,
                               u"Service accounts cannot log in. Create an API token instead."_s);
            if (const auto may = checkMayTakeOver(tx, *actor, userId); !may)
                return failure(may);
            const auto before = storage::user_identities::find(tx, m_issuer, userId);
            const auto describe = [&](const AccessResults &now) { return now.ofUser(userId); };
            if (before && before->subject == subject)
                return MaybeAudited<api::AccessResponse>{.value =
                                                             responseToRemoval(tx, call, describe)};
            if (m_accounts.isForEmergencies(user->user))
                return wouldLoseEmergencyPassword();
            int ended = 0;
            std::vector<AuditEvent> events;
            if (before && storage::user_identities::remove(tx, m_issuer, userId)) {
                ended = storage::sessions::revokeAllOf(tx, userId);
                events = m_groupRoles.apply(tx, userId, lastAdmin);
            }
            auto event = m_accounts.link(tx, userId, m_issuer, subject, LinkReason::Administrator);
            if (!event)
                return failure(ErrorCode::Conflict,
                               u"Another user is already linked to this identity."_s,
                               u"/subject"_s);
            if (before) {
                event->metadata.insert(u"subject_before"_s, before->subject);
                event->metadata.insert(u"sessions_ended"_s,
                                       ended + event->metadata.value(u"sessions_ended"_s).toInt());
            }
            events.insert(events.begin(), std::move(*event));
            return MaybeAudited<api::AccessResponse>{.value = responseToRemoval(tx, call, describe),
                                                     .events = std::move(events)};
        });
}

Result<api::AccessResponse> IdentityAdmin::unlink(const domain::CallContext &call,
                                                  const QUuid &userId) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::AccessResponse>> {
        const LastAdmin lastAdmin(tx);
        const auto actor = currentActor(tx, call, model::permissions::userEdit);
        if (!actor)
            return failure(actor);
        if (!storage::users::findForUpdate(tx, userId))
            return notFound(u"user");
        // Unlinking could enable a takeover. The account loses its group roles, so a less
        // privileged administrator could then set its password. The next login with the provider
        // can bring those roles back.
        if (const auto may = checkMayTakeOver(tx, *actor, userId); !may)
            return failure(may);
        const auto identity = storage::user_identities::find(tx, m_issuer, userId);
        if (!identity || !storage::user_identities::remove(tx, m_issuer, userId))
            return notLinked();
        const int ended = storage::sessions::revokeAllOf(tx, userId);
        std::vector<AuditEvent> events = m_groupRoles.apply(tx, userId, lastAdmin);
        events.insert(events.begin(), {.action = u"user.unlink"_s,
                                       .resource = userResource(userId),
                                       .metadata = {{u"issuer"_s, identity->issuer},
                                                    {u"subject"_s, identity->subject},
                                                    {u"sessions_ended"_s, ended}}});
        const auto describe = [&](const AccessResults &now) {
            api::AccessResult result = now.ofUser(userId);
            if (storage::scim_users::findByAccount(tx, userId))
                result.warnings.append(u"This account is managed by SCIM. It will keep the roles "
                                       u"from its SCIM groups and be linked again at the next "
                                       u"login. To block access, disable the account."_s);
            return result;
        };
        return Audited<api::AccessResponse>(responseToRemoval(tx, call, describe),
                                            std::move(events));
    });
}

} // namespace sb::services
