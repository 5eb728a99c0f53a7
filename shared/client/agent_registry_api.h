// Typed client for the routes with which administrators manage agents. AgentApi has the routes that
// agents call.
#pragma once

#include "shared/api/agent.h"
#include "shared/client/typed_response.h"

#include <chrono>

namespace sb::client {

struct MintedAgent
{
    QUuid id = {};
    QString name = {};
    core::SecretBytes secret = {};
};

/// A new agent that makes its own secret.
struct InvitedAgent
{
    QUuid id = {};
    QString name = {};
    /// For the first start of the agent. Works once.
    core::SecretBytes token = {};
    core::Timestamp expiresAt = {};
};

class AgentRegistryApi
{
public:
    /// `broker` must outlive this object.
    explicit AgentRegistryApi(const BrokerClient &broker);

    /// Oldest first.
    const Method<Page<api::Agent>, PageRequest> list;
    const Method<api::Agent, QUuid> get;
    /// Restricts the agent to these providers and clusters. An empty list does not restrict. The
    /// server returns the agent's secret only in this answer.
    const Method<MintedAgent, QString, QStringList, QStringList, KeyText> mint;
    /// Like `mint`, with a token in place of a secret. The agent must use it within this time. The
    /// server returns the token only in this answer.
    const Method<InvitedAgent, QString, QStringList, QStringList, std::chrono::seconds, KeyText>
        invite;
    /// Replaces the agent's secret, and returns the new one only in this answer. The old one stays
    /// valid for this time.
    const Method<core::SecretBytes, QUuid, std::chrono::seconds, KeyText> rotate;
    /// Permanent. The reason goes into the audit trail and may be empty.
    const Method<void, QUuid, QString> revoke;
};

/// Returns the content of the file that sb-agent reads through SB_IDENTITY_FILE.
[[nodiscard]] core::SecretBytes agentIdentity(const QUuid &id, const QString &name,
                                              const core::SecretBytes &secret);

} // namespace sb::client
