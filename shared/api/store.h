// The secret stores that agents have reported.
#pragma once

#include "shared/api/agent.h"

namespace sb::api {

/// An agent that serves a store.
struct StoreAgent
{
    static constexpr QLatin1StringView schemaName{"StoreAgent"};

    QUuid id = {};
    QString name = {};
    OpenEnum<AgentStatus> status = AgentStatus::Active;
    /// Empty if the agent reports none.
    QString defaultMount = {};
    QString trouble = {};

    bool operator==(const StoreAgent &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("id", &StoreAgent::id).readable(),
                         field("name", &StoreAgent::name).readable(),
                         field("status", &StoreAgent::status).readable(),
                         field("default_mount", &StoreAgent::defaultMount).readableIfSet(),
                         field("trouble", &StoreAgent::trouble).readableIfSet()};
    }
};

inline constexpr int minDiscoverSeconds = 60;
/// A watch counts a place as a gap after two days without a discovery.
inline constexpr int maxDiscoverSeconds = 24 * 3600;

enum class StoreHealth {
    Working,
    /// Nothing has shown yet whether it works.
    Unchecked,
    /// Its agents cannot use it, or its discovery fails.
    Failing,
    Offline,
    NoAgent,
};

constexpr EnumNames<StoreHealth, 5> enumNames(StoreHealth)
{
    return {{{StoreHealth::Working, u"working"},
             {StoreHealth::Unchecked, u"unchecked"},
             {StoreHealth::Failing, u"failing"},
             {StoreHealth::Offline, u"offline"},
             {StoreHealth::NoAgent, u"no_agent"}}};
}

struct Store
{
    QUuid id = {};
    QString providerType = {};
    /// The `cluster_name` of its requests and secrets. Empty for a store without a name.
    QString name = {};
    /// Former names, which still mean this store. The empty one: it has had no name.
    QStringList aliases = {};
    /// Says what is wrong with the name, and what to do. Empty if nothing is.
    QString nameNote = {};
    /// Only a list that asks for them has such stores.
    bool isForgotten = false;
    /// The first 50 by name, without revoked ones.
    std::vector<StoreAgent> agents = {};
    int agentCount = 0;
    /// Why none of its online agents can use the store. Empty if one can.
    QString trouble = {};
    /// Secrets that are present.
    int secretCount = 0;
    /// The mount of requests that name none. Empty while it is not known, and for types without
    /// mounts.
    QString defaultMount = {};
    /// Another default that all agents report now. It counts once an administrator confirms it.
    QString reportedMount = {};
    /// Says what is wrong with the default mount, and what to do. Empty if nothing is.
    QString mountNote = {};
    /// Says which agent locks which of its secrets. Empty if none is locked.
    QString lockText = {};
    /// Names the agents that would serve its locked secrets without an order, and says what to do.
    QString lockNote = {};
    /// Names the temporary database users whose removal is overdue.
    QString databaseUserNote = {};
    /// Whether the server starts discoveries by itself.
    bool autoDiscover = true;
    /// The store's own time between them. In a change, 0 removes it, and unset keeps it.
    std::optional<int> discoverIntervalSeconds = {};
    /// The time that counts now. Unset while discoveries are off, and from an older server.
    std::optional<int> discoverEverySeconds = {};
    /// The end of the last discovery that succeeded.
    std::optional<core::Timestamp> lastDiscoveryAt = {};
    /// Why the last discovery failed, which places it could not list, or why none can run.
    QString discoveryNote = {};
    /// Unset from an older server.
    std::optional<OpenEnum<StoreHealth>> health = {};
    /// `13 secrets found.`, or the cause.
    QString healthText = {};
    core::Timestamp createdAt = {};
    /// The answer that a client read, for display.
    QJsonObject source = {};

    bool operator==(const Store &) const = default;

    [[nodiscard]] bool hasHealth(StoreHealth wanted) const { return health && *health == wanted; }

    /// An agent is online, but the store does not work, or has not shown yet that it does.
    [[nodiscard]] bool needsAttention() const
    {
        return hasHealth(StoreHealth::Failing) || hasHealth(StoreHealth::Unchecked);
    }

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Store::id).readable(),
            field("provider_type", &Store::providerType).readable().titled("provider"),
            field("name", &Store::name).readable(),
            field("aliases", &Store::aliases).readableIfSet().computed(),
            field("name_note", &Store::nameNote).readableIfSet().computed(),
            field("is_forgotten", &Store::isForgotten).readableIfSet(),
            field("agents", &Store::agents).readable().computed(),
            field("agent_count", &Store::agentCount).readable().computed(),
            field("trouble", &Store::trouble).readableIfSet().computed(),
            field("secret_count", &Store::secretCount).readable().computed(),
            field("default_mount", &Store::defaultMount).readableIfSet(),
            field("reported_mount", &Store::reportedMount).readableIfSet().computed(),
            field("mount_note", &Store::mountNote).readableIfSet().computed(),
            field("lock_text", &Store::lockText).readableIfSet().computed(),
            field("lock_note", &Store::lockNote).readableIfSet().computed(),
            field("database_user_note", &Store::databaseUserNote).readableIfSet().computed(),
            field("auto_discover", &Store::autoDiscover).readable().changeable(),
            field("discover_interval_seconds", &Store::discoverIntervalSeconds)
                .readableIfSet()
                .optionalToChange()
                .between(0, maxDiscoverSeconds),
            field("discover_every_seconds", &Store::discoverEverySeconds)
                .readableIfSet()
                .computed(),
            field("last_discovery_at", &Store::lastDiscoveryAt).readableIfSet(),
            field("discovery_note", &Store::discoveryNote).readableIfSet(),
            field("health", &Store::health).readableIfSet().computed(),
            field("health_text", &Store::healthText).readableIfSet().computed(),
            field("created_at", &Store::createdAt).readable()};
    }
};

/// The body that confirms the `reported_mount` of a store.
struct DefaultMountEdit
{
    QString defaultMount = {};

    static constexpr auto fields()
    {
        return FieldList{field("default_mount", &DefaultMountEdit::defaultMount).changeable()};
    }
};

/// The body that renames a store.
struct StoreNameEdit
{
    QString name = {};
    /// The store that has the name already is the same store.
    bool merge = false;

    static constexpr auto fields()
    {
        return FieldList{field("name", &StoreNameEdit::name).changeable().ofLength(1, 253),
                         field("merge", &StoreNameEdit::merge).optionalToChange()};
    }
};

/// The body that frees a former name of a store.
struct StoreAliasDrop
{
    QString alias = {};

    static constexpr auto fields()
    {
        return FieldList{field("alias", &StoreAliasDrop::alias).changeable().ofLength(0, 253)};
    }
};

} // namespace sb::api
