#include "server/agents/agent_enrollment.h"

#include "server/agents/agent_targeting.h"
#include "server/agents/store_link_repository.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/crypto/agent_secret.h"
#include "shared/core/wording.h"
#include "shared/crypto/x25519.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

constexpr int renewalGraceSeconds = 24 * 3600;

/// Validates the requested fields, and returns them as a new agent with a fresh ID.
Result<api::Agent> checkedAgent(const api::Agent &wanted)
{
    const auto name = domain::checkName(wanted.name, u"/name"_s);
    if (!name)
        return failure(name);
    if (const auto scope = domain::normaliseAgentScope(wanted.scope); !scope)
        return failure(scope);
    if (!wanted.publicKey.isEmpty() && wanted.publicKey.size() != crypto::x25519KeyBytes)
        return failure(ErrorCode::InvalidValue, u"must be a 32-byte X25519 key"_s,
                       u"/public_key"_s);
    return api::Agent{.id = QUuid::createUuid(),
                      .name = *name,
                      .scope = wanted.scope,
                      .publicKey = wanted.publicKey};
}

QString enrolledResource(const QUuid &agentId)
{
    return u"agent:"_s + agentId.toString(QUuid::WithoutBraces);
}

} // namespace

Result<AuditEvent> AgentEnrollment::create(Transaction &tx, const api::Agent &agent,
                                           const core::SecretBytes &secret) const
{
    const auto scope = domain::normaliseAgentScope(agent.scope).value();
    const storage::AgentScopeColumns columns{.providers = scope.providers,
                                             .clusters = scope.clusters};
    for (const storage::StoreAlias &former :
         storage::store_links::listAliases(tx, scope.clusters.value_or(QStringList()))) {
        if (!scope.providers || scope.providers->contains(former.providerType))
            return failure(
                ErrorCode::Conflict,
                u"%1 is an alias for the %2 store %3. Use the store's current name, or release the "
                u"alias with “sbctl store drop-alias”."_s.arg(
                    core::quoted(former.alias), former.providerType,
                    former.name.isEmpty() ? u"without a name"_s : core::quoted(former.name)),
                u"/scope"_s);
    }
    QJsonArray replaced;
    for (const QUuid &id : storage::agents::forgetExpiredEnrollment(tx, agent.name))
        replaced.append(enrolledResource(id));
    if (!storage::agents::insert(tx, agent, columns, crypto::hashAgentSecret(secret)))
        return failure(ErrorCode::Conflict,
                       u"An agent named %1 already exists."_s.arg(core::quoted(agent.name)),
                       u"/name"_s);
    QJsonObject metadata{{u"name"_s, agent.name}, {u"scope"_s, agent.scope}};
    if (!agent.publicKey.isEmpty())
        metadata.insert(u"public_key_algorithm"_s, u"x25519"_s);
    if (!replaced.isEmpty())
        metadata.insert(u"replaces"_s, replaced);
    return AuditEvent{.action = u"agent.mint"_s,
                      .resource = enrolledResource(agent.id),
                      .metadata = std::move(metadata)};
}

Result<MintedAgent> AgentEnrollment::mint(const domain::CallContext &call,
                                          const api::Agent &wanted) const
{
    const auto agent = checkedAgent(wanted);
    if (!agent)
        return failure(agent);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<MintedAgent>> {
        auto secret = crypto::makeAgentSecret(m_random);
        auto event = create(tx, *agent, secret);
        if (!event)
            return failure(event);
        return Audited<MintedAgent>(
            {.id = agent->id, .name = agent->name, .secret = std::move(secret)}, std::move(*event));
    });
}

Result<InvitedAgent> AgentEnrollment::invite(const domain::CallContext &call,
                                             const api::Agent &wanted, int validSeconds) const
{
    const auto agent = checkedAgent(wanted);
    if (!agent)
        return failure(agent);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<InvitedAgent>> {
        // This placeholder secret is never disclosed. The agent replaces it with its own when it
        // enrolls.
        auto event = create(tx, *agent, crypto::makeAgentSecret(m_random));
        if (!event)
            return failure(event);
        auto token = crypto::makeEnrollmentToken(m_random);
        const core::Timestamp until = storage::agents::allowEnrollment(
            tx, agent->id, crypto::hashApiToken(viewOf(token)), validSeconds);
        event->metadata.insert(u"token_valid_seconds"_s, validSeconds);
        return Audited<InvitedAgent>(
            {.id = agent->id, .name = agent->name, .token = std::move(token), .expiresAt = until},
            std::move(*event));
    });
}

Result<storage::EnrolledAgent> AgentEnrollment::enroll(const domain::CallContext &call,
                                                       const QByteArray &token,
                                                       const QByteArray &secretHash) const
{
    auto enrolled = m_unitOfWork.write(
        call, [&](Transaction &tx) -> Result<MaybeAudited<storage::EnrolledAgent>> {
            const auto agent = storage::agents::enroll(tx, crypto::hashApiToken(token), secretHash);
            if (!agent)
                return failure(
                    ErrorCode::AgentAuthRejected,
                    u"The enrollment token is unknown, has expired or has already been used."_s);
            MaybeAudited<storage::EnrolledAgent> done{.value = *agent};
            if (agent->isNew)
                done.events.push_back({.action = u"agent.enroll"_s,
                                       .resource = enrolledResource(agent->id),
                                       .metadata = {{u"name"_s, agent->name}},
                                       .actor = enrolledResource(agent->id)});
            return done;
        });
    if (!enrolled && enrolled.error().code == ErrorCode::AgentAuthRejected && m_failedAttempts)
        m_failedAttempts->record(call, u"enrollment"_s,
                                 {.action = u"agent.enroll"_s, .resource = u"auth:agent"_s});
    return enrolled;
}

Result<void> AgentEnrollment::renew(const domain::CallContext &call, QByteArrayView usedSecret,
                                    const QByteArray &secretHash) const
{
    const auto renewed =
        m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            const QByteArray current = storage::agents::secretHashForUpdate(tx, call.actor.id);
            // The agent is retrying a call whose response was lost.
            if (current == secretHash)
                return MaybeAudited<bool>{};
            // An administrator may have replaced `usedSecret` because that secret was stolen. The
            // thief must not be able to set the next secret.
            if (current != crypto::hashAgentSecret(usedSecret))
                return failure(
                    {.code = ErrorCode::WrongState,
                     .message =
                         u"This agent secret has already been replaced, so it cannot be renewed."_s,
                     .auditAction = u"agent.rotate"_s,
                     .auditResource = enrolledResource(call.actor.id)});
            (void)storage::agents::rotateSecret(tx, call.actor.id, secretHash, renewalGraceSeconds);
            storage::agents::keepPublicKey(tx, call.actor.id);
            return MaybeAudited<bool>{
                .value = true,
                .events = {{.action = u"agent.rotate"_s,
                            .resource = enrolledResource(call.actor.id),
                            .metadata = {{u"grace_seconds"_s, renewalGraceSeconds}}}}};
        });
    return renewed ? Result<void>() : Result<void>(failure(renewed));
}

Result<RotatedSecret> AgentEnrollment::rotate(const domain::CallContext &call, const QUuid &agentId,
                                              int graceSeconds) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<RotatedSecret>> {
        const auto agent = storage::agents::findForUpdate(tx, agentId);
        if (!agent)
            return notFound(u"agent");
        if (agent->status == api::AgentStatus::Revoked)
            return failure(ErrorCode::WrongState, u"This agent has been revoked."_s);
        auto secret = crypto::makeAgentSecret(m_random);
        const auto until = storage::agents::rotateSecret(
            tx, agentId, crypto::hashAgentSecret(secret), graceSeconds);
        AuditEvent event{
            .action = u"agent.rotate"_s,
            .resource = u"agent:"_s + agentId.toString(QUuid::WithoutBraces),
            .metadata = {{u"name"_s, agent->name}, {u"grace_seconds"_s, graceSeconds}}};
        return Audited<RotatedSecret>(
            {.id = agentId, .secret = std::move(secret), .previousValidUntil = until},
            std::move(event));
    });
}

} // namespace sb::services
