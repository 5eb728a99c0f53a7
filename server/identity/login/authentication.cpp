#include "server/identity/login/authentication.h"

#include "server/identity/login/api_token_repository.h"
#include "server/platform/crypto/agent_secret.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/constant_time.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

Result<domain::Caller> found(const std::optional<domain::Caller> &identity)
{
    if (!identity)
        return failure(ErrorCode::Unauthenticated,
                       u"Your login or API token is invalid, has expired or was revoked."_s);
    return *identity;
}

/// Returns whether `hash` matches the agent's current secret or its previous one, which stays valid
/// for a while after a rotation. An empty stored hash must never match, but skipping the comparison
/// would change the timing. It's therefore replaced with zeros, which no secret hashes to.
bool isSecretOf(const QByteArray &hash, const QByteArray &current, const QByteArray &previous)
{
    const QByteArray nobodys(hash.size(), '\0');
    const bool isRight = crypto::equalInConstantTime(hash, current.isEmpty() ? nobodys : current);
    const bool wasRight =
        crypto::equalInConstantTime(hash, previous.isEmpty() ? nobodys : previous);
    return isRight || wasRight;
}

} // namespace

Result<domain::Caller> Authentication::session(const QUuid &sessionId, const QUuid &userId) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::Caller> {
        auto identity = storage::callers::findBySession(tx, sessionId, userId);
        if (identity && !m_rules.requiresSecondFactor)
            identity->mustSetUpSecondFactor = false;
        return found(identity);
    });
}

Result<domain::Caller> Authentication::bearer(const domain::CallContext &call,
                                              const QByteArray &credential) const
{
    if (crypto::isApiToken(credential))
        return token(call, credential);
    const auto claims = m_jwt.verify(credential, m_clock.now());
    if (!claims)
        return failure(claims);
    return claims->sessionId ? session(*claims->sessionId, claims->subject) : found(std::nullopt);
}

std::optional<QUuid> Authentication::accountOfLogin(const QByteArray &credential) const
{
    const auto claims = m_jwt.verify(credential, m_clock.now());
    return claims ? std::optional(claims->subject) : std::nullopt;
}

Result<domain::Caller> Authentication::token(const domain::CallContext &call,
                                             const QByteArray &credential) const
{
    const QByteArray hash = crypto::hashApiToken(credential);
    using Found = std::optional<storage::TokenIdentity>;
    const auto known = m_unitOfWork.readOnce(
        [&](Transaction &tx) -> Result<Found> { return storage::callers::findByToken(tx, hash); });
    if (!known)
        return failure(known);
    if (!*known) {
        m_failedAttempts.record(call, u"token"_s,
                                {.action = u"auth.token"_s, .resource = u"auth:token"_s});
        return found(std::nullopt);
    }
    auto identity = unlessOwnerIsAbsent((*known)->identity);
    const QUuid tokenId = (*known)->identity.tokenId.value();
    if (!identity) {
        const QString resource = u"token:"_s + core::toText(tokenId);
        m_failedAttempts.record(
            call, resource,
            {.action = u"auth.token"_s,
             .resource = resource,
             .metadata = {{u"error_kind"_s, u"no_recent_login"_s},
                          {u"user_id"_s, core::toText((*known)->identity.id)}}});
        return identity;
    }
    if ((*known)->useIsDue) {
        const auto written =
            m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<bool>> {
                storage::api_tokens::rememberUse(tx, tokenId);
                return Unaudited<bool>{AuditExemption::LastSeen, true};
            });
        if (!written)
            return failure(written);
    }
    return identity;
}

Result<domain::Caller> Authentication::unlessOwnerIsAbsent(Result<domain::Caller> identity) const
{
    if (!identity || !identity->mayHaveLeft || !m_rules.hasProvider)
        return identity;
    return failure(ErrorCode::Unauthenticated,
                   u"This API token is inactive because its owner has not logged in for 7 days. "
                   u"One login reactivates it: sbctl login --sso. For unattended jobs, use a "
                   u"service account instead."_s);
}

Result<domain::Caller> Authentication::renewed(const domain::Caller &identity) const
{
    if (identity.tokenId)
        return m_unitOfWork.readOnce([&](Transaction &tx) {
            return unlessOwnerIsAbsent(
                found(storage::callers::findByTokenId(tx, *identity.tokenId)));
        });
    if (!identity.sessionId)
        return found(std::nullopt);
    auto now = session(*identity.sessionId, identity.id);
    const bool isHeldUp = now && (now->mustChangePassword || now->mustSetUpSecondFactor);
    return isHeldUp ? found(std::nullopt) : now;
}

Result<domain::Caller> Authentication::byUserId(const QUuid &userId) const
{
    return m_unitOfWork.readOnce(
        [&](Transaction &tx) { return found(storage::callers::findByUserId(tx, userId)); });
}

Result<domain::Caller> Authentication::agent(const domain::CallContext &call, const QUuid &agentId,
                                             const QByteArray &secret) const
{
    const QByteArray hash = crypto::hashAgentSecret(secret);
    // As with users (see storage::callers), look the agent up twice before refusing it. Do so even
    // if only the secret is wrong, so that the timing doesn't reveal which agents exist (invariant
    // S10).
    for (int attempt = 0; attempt < 2; ++attempt) {
        const auto known = findAgent(agentId).value_or(storage::AgentCredential());
        if (isSecretOf(hash, known.secretHash, known.previousSecretHash))
            return known.identity;
    }
    return refuseAgent(call, agentId);
}

std::optional<storage::AgentCredential> Authentication::findAgent(const QUuid &agentId) const
{
    using Found = std::optional<storage::AgentCredential>;
    return m_unitOfWork
        .readOnce([&](Transaction &tx) -> Result<Found> {
            return storage::callers::findAgent(tx, agentId);
        })
        .value();
}

/// All IDs that don't belong to a live agent share one counter of failed attempts. Otherwise, a
/// client could create an audit row for every ID that it makes up.
core::Failure Authentication::refuseAgent(const domain::CallContext &call,
                                          const QUuid &agentId) const
{
    const QString id = agentId.toString(QUuid::WithoutBraces);
    if (findAgent(agentId))
        m_failedAttempts.record(call, id,
                                {.action = u"agent.auth"_s, .resource = u"agent:"_s + id});
    else
        m_failedAttempts.record(call, u"agent"_s,
                                {.action = u"agent.auth"_s,
                                 .resource = u"auth:agent"_s,
                                 .metadata = {{u"agent_id"_s, id}}});
    return failure(ErrorCode::AgentAuthRejected,
                   u"The agent is unknown or has been revoked, or its secret is incorrect."_s);
}

} // namespace sb::services
