#include "server/agents/agent_lifecycle.h"

#include "server/agents/job_repository.h"
#include "server/agents/store_link_repository.h"
#include "server/agents/store_reports.h"
#include "server/platform/common/not_found.h"
#include "server/platform/crypto/agent_secret.h"
#include "shared/crypto/sha256.h"
#include "shared/crypto/x25519.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QString resourceOf(const QUuid &agentId)
{
    return u"agent:"_s + agentId.toString(QUuid::WithoutBraces);
}

/// Identifies a key in the audit trail: the first 8 bytes of its SHA-256, in base64url without
/// padding.
QString shortFingerprint(const QByteArray &key)
{
    return QString::fromLatin1(crypto::sha256(key).first(8).toBase64(
        QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
}

} // namespace

Result<domain::Page<api::Agent>> AgentLifecycle::list(const domain::PageRequest &page) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::Page<api::Agent>> {
        return storage::agents::list(tx, page);
    });
}

Result<api::Agent> AgentLifecycle::get(const QUuid &id) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<api::Agent> {
        auto agent = storage::agents::find(tx, id);
        if (!agent)
            return notFound(u"agent");
        return std::move(*agent);
    });
}

Result<void> AgentLifecycle::setPublicKey(const domain::CallContext &call, const QByteArray &key,
                                          QByteArrayView usedSecret) const
{
    if (key.size() != crypto::x25519KeyBytes)
        return failure(ErrorCode::InvalidField, u"must be a 32-byte X25519 key"_s,
                       u"/public_key"_s);
    const auto set = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        // An old secret can't be used to replace a key that was set with the current secret.
        // Otherwise, someone who stole the old secret could keep the agent from decrypting its
        // values.
        if (!storage::agents::setPublicKey(tx, call.actor.id, key,
                                           crypto::hashAgentSecret(usedSecret)))
            return failure({.code = ErrorCode::AgentAuthRejected,
                            .message = u"This agent secret has been replaced, and the agent is "
                                       u"already using the new one."_s,
                            .auditAction = u"agent.public_key.set"_s,
                            .auditResource = resourceOf(call.actor.id)});
        return Audited<bool>(
            true, AuditEvent{.action = u"agent.public_key.set"_s,
                             .resource = resourceOf(call.actor.id),
                             .metadata = {{u"algorithm"_s, u"x25519"_s},
                                          {u"public_key_sha"_s, shortFingerprint(key)}}});
    });
    return set ? Result<void>() : Result<void>(failure(set));
}

Result<void> AgentLifecycle::heartbeat(const domain::CallContext &call,
                                       const storage::Heartbeat &beat) const
{
    const auto seen = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        MaybeAudited<bool> taken{.value = storage::agents::heartbeat(tx, call.actor.id, beat),
                                 .whyNone = AuditExemption::LastSeen};
        const auto stores = withoutHealth(beat.stores);
        if (taken.value && !storage::store_links::isSettled(tx, call.actor.id, stores))
            taken.events = takeReportedStores(tx, call.actor.id, stores);
        return taken;
    });
    if (!seen)
        return failure(seen);
    // The agent was revoked after its secret was checked.
    if (!*seen)
        return failure(ErrorCode::AgentAuthRejected,
                       u"The agent is unknown or has been revoked, or its secret is incorrect."_s);
    return {};
}

Result<void> AgentLifecycle::revoke(const domain::CallContext &call, const QUuid &agentId,
                                    const std::optional<QString> &reason) const
{
    const auto revoked =
        m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            // The row lock blocks claims until the commit, so that `freeJobs` finds all jobs of the
            // agent.
            const auto agent = storage::agents::findForUpdate(tx, agentId);
            if (!agent)
                return notFound(u"agent");
            if (agent->status == api::AgentStatus::Revoked)
                return MaybeAudited<bool>{};
            storage::agents::revoke(tx, agentId);
            QJsonObject metadata{{u"name"_s, agent->name}};
            if (reason)
                metadata.insert(u"reason"_s, *reason);
            std::vector<AuditEvent> events{{.action = u"agent.revoke"_s,
                                            .resource = resourceOf(agentId),
                                            .metadata = std::move(metadata)}};
            for (AuditEvent &event : freeJobs(tx, agentId))
                events.push_back(std::move(event));
            return MaybeAudited<bool>{.value = true, .events = std::move(events)};
        });
    return revoked ? Result<void>() : Result<void>(failure(revoked));
}

std::vector<AuditEvent> AgentLifecycle::freeJobs(Transaction &tx, const QUuid &agentId) const
{
    std::vector<AuditEvent> events;
    for (const api::Job &held : storage::jobs::listClaimedBy(tx, agentId)) {
        // The job was completed, or its lease expired, after it was listed.
        const auto job = storage::jobs::findForUpdate(tx, held.id);
        if (!job || job->status != api::JobStatus::Claimed || job->claimedBy != agentId)
            continue;
        storage::jobs::requeue(tx, job->id, job->attempts, job->idleClaims,
                               storage::jobs::Claim::Forget);
        events.push_back({.action = u"job.release"_s,
                          .resource = jobResource(job->id),
                          .metadata = {{u"because"_s, u"agent revoked"_s}},
                          .correlationId = job->requestId.value_or(job->correlationId)});
    }
    return events;
}

} // namespace sb::services
