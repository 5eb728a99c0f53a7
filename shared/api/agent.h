// Agents, which carry out jobs next to a secret store.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// An agent is stale if it hasn't contacted the server for a while. A new agent is active even
/// before it has connected.
enum class AgentStatus { Active, Stale, Revoked };

constexpr EnumNames<AgentStatus, 3> enumNames(AgentStatus)
{
    return {{{AgentStatus::Active, u"active"},
             {AgentStatus::Stale, u"stale"},
             {AgentStatus::Revoked, u"revoked"}}};
}

/// A secret store that an agent serves.
struct AgentStore
{
    static constexpr QLatin1StringView schemaName{"AgentStore"};

    QString providerType = {};
    /// The store's name. If empty, the agent serves all stores in its scope.
    QString clusterName = {};
    /// Why the store's jobs are waiting, for example because Vault is sealed. Empty if the store
    /// works.
    QString trouble = {};
    /// The mount that the agent uses when a job doesn't specify one.
    QString defaultMount = {};

    bool operator==(const AgentStore &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("provider_type", &AgentStore::providerType).readable(),
                         field("cluster_name", &AgentStore::clusterName).readableIfSet(),
                         field("trouble", &AgentStore::trouble).readableIfSet(),
                         field("default_mount", &AgentStore::defaultMount).readableIfSet()};
    }
};

struct Agent
{
    QUuid id = {};
    QString name = {};
    OpenEnum<AgentStatus> status = AgentStatus::Active;
    /// The scope exactly as it was sent when the agent was created.
    QJsonObject scope = {};
    core::Timestamp createdAt = {};
    std::optional<core::Timestamp> lastSeenAt = {};
    QString agentVersion = {};
    /// X25519, 32 bytes. Empty until the agent registers a key.
    QByteArray publicKey = {};
    /// In lower-case hexadecimal.
    QString publicKeySha256 = {};
    int claimedJobs = 0;
    /// The stores reported in the agent's last heartbeat. A custom agent may report none.
    std::vector<AgentStore> stores = {};
    /// Describes any problem with the agent's reported or missing stores, and how to fix it.
    QString storeNote = {};
    /// What the agent can do beyond the first version of the protocol, such as `generate`.
    QStringList abilities = {};
    /// `online`, `never connected`, `offline` or `revoked`.
    QString statusText = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Agent &) const = default;

    [[nodiscard]] bool isOnline() const { return status == AgentStatus::Active && lastSeenAt; }

    static constexpr auto fields()
    {
        constexpr auto nanoseconds = codec::TimeFormat::T9;
        return FieldList{
            field("id", &Agent::id).readable(),
            field("name", &Agent::name).readable().requiredToCreate().ofLength(1, 200),
            field("status", &Agent::status).readable(),
            field("status_text", &Agent::statusText).readableIfSet().computed(),
            field("scope", &Agent::scope).readableIfSet().creatable(),
            field("created_at", &Agent::createdAt).readable().writtenAs(nanoseconds),
            field("last_seen_at", &Agent::lastSeenAt).readableIfSet().writtenAs(nanoseconds),
            field("agent_version", &Agent::agentVersion).readableIfSet(),
            field("public_key", &Agent::publicKey).readableIfSet().creatable(),
            field("public_key_sha256", &Agent::publicKeySha256).readableIfSet(),
            field("claimed_jobs", &Agent::claimedJobs).readable(),
            field("stores", &Agent::stores).readableIfSet(),
            field("store_note", &Agent::storeNote).readableIfSet(),
            field("abilities", &Agent::abilities).readableIfSet()};
    }
};

} // namespace sb::api
