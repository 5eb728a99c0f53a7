#include "server/identity/login/session_service.h"

#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/refresh_token_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

constexpr std::int64_t microsPerSecond = 1'000'000;

/// Returns the error for a proof that is invalid or no longer valid.
core::Failure refuseProof(const ProvenUser &user, const QString &auditAction)
{
    core::Error refusal = user.refusal.value_or(
        core::Error{.code = core::ErrorCode::InvalidCredentials,
                    .message = u"Login failed. Check your email address and password."_s});
    refusal.auditAction = auditAction;
    refusal.auditResource = userResource(user.id);
    return failure(std::move(refusal));
}

} // namespace

Result<OpenedSession> SessionService::open(const domain::CallContext &call,
                                           const ProvenUser &user) const
{
    const std::int64_t issuedAt = m_clock.now().micros / microsPerSecond;
    const std::int64_t expiresAt = issuedAt + m_lifetime.count();
    const QUuid sessionId = QUuid::createUuid();
    const QString resource = userResource(user.id);

    auto opened = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::User>> {
        // The lock serializes this login with password changes and with disabling the user. Both of
        // those end all sessions, so this session must not be opened afterwards with an outdated
        // proof.
        auto now = storage::users::findForUpdate(tx, user.id);
        if (!now || !now->user.enabled || !user.confirm(tx, *now))
            return refuseProof(user, u"auth.login"_s);
        storage::sessions::insert(tx, sessionId, user.id, {expiresAt * microsPerSecond});
        if (user.provenAt)
            (void)storage::sessions::renewProof(tx, sessionId, user.provenAt);
        if (!user.refreshToken.isEmpty())
            storage::refresh_tokens::insert(tx, sessionId, user.refreshToken);
        storage::users::rememberLogin(tx, user.id);
        AuditEvent event{.action = u"auth.login"_s,
                         .resource = resource,
                         .metadata = user.metadata,
                         .actor = resource};
        event.metadata.insert(u"email"_s, now->user.email);
        event.metadata.insert(u"address"_s, call.peerAddress);
        return Audited<api::User>(std::move(now->user), std::move(event));
    });
    if (!opened)
        return failure(opened);
    QByteArray token = m_jwt.issue({.subject = user.id,
                                    .issuedAt = issuedAt,
                                    .expiresAt = expiresAt,
                                    .email = opened->email,
                                    .name = opened->displayName,
                                    .sessionId = sessionId});
    return OpenedSession{.token = core::SecretBytes::takeFrom(token),
                         .expiresAt = {expiresAt * microsPerSecond},
                         .user = std::move(*opened)};
}

Result<void> SessionService::renew(const domain::CallContext &call, const ProvenUser &user) const
{
    static const QString action = u"auth.prove"_s;
    const auto renewed = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const auto now = storage::users::findForUpdate(tx, user.id);
        if (user.id != call.actor.id || !now || !now->user.enabled || !user.confirm(tx, *now) ||
            !storage::sessions::renewProof(tx, call.actor.sessionId.value(), user.provenAt))
            return refuseProof(user, action);
        return Audited<bool>(true, AuditEvent{.action = action, .resource = call.actor.actor()});
    });
    return renewed ? Result<void>() : Result<void>(failure(renewed));
}

Result<void> SessionService::end(const domain::CallContext &call) const
{
    const auto ended = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        // Skip the usual recheck of the caller, because logging out must succeed even if the
        // session has ended since it was authenticated.
        tx.noteCallerRead();
        if (!storage::sessions::revoke(tx, call.actor.sessionId.value()))
            return MaybeAudited<bool>{};
        return MaybeAudited<bool>{
            .value = true,
            .events = {{.action = u"auth.logout"_s, .resource = call.actor.actor()}}};
    });
    return ended ? Result<void>() : Result<void>(failure(ended));
}

} // namespace sb::services
