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

/// A new agent that generates its own secret.
struct InvitedAgent
{
    QUuid id = {};
    QString name = {};
    /// A single-use token for the agent's first start.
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
    /// Creates an agent that is restricted to the given providers and clusters. An empty list means
    /// no restriction. This response is the only time that the server returns the agent's secret.
    const Method<MintedAgent, QString, QStringList, QStringList, KeyText> mint;
    /// Like `mint`, but returns an enrollment token instead of a secret. The agent must use the
    /// token within the given time. The server returns it only in this response.
    const Method<InvitedAgent, QString, QStringList, QStringList, std::chrono::seconds, KeyText>
        invite;
    /// Replaces the agent's secret. The server returns the new one only in this response. The old
    /// one stays valid for the given time.
    const Method<core::SecretBytes, QUuid, std::chrono::seconds, KeyText> rotate;
    /// Permanently revokes the agent. The string is a reason for the audit trail, and may be empty.
    const Method<void, QUuid, QString> revoke;
};

/// Returns the content of the file that sb-agent reads through SB_IDENTITY_FILE.
[[nodiscard]] core::SecretBytes agentIdentity(const QUuid &id, const QString &name,
                                              const core::SecretBytes &secret);

} // namespace sb::client
