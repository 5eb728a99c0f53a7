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
    /// Empty if the agent doesn't report one.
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
/// Monitoring reports a gap after two days without a discovery, so the interval must stay below
/// that.
inline constexpr int maxDiscoverSeconds = 24 * 3600;

enum class StoreHealth {
    Working,
    /// It isn't known yet whether the store works.
    Unchecked,
    /// The store's agents can't use it, or its discovery is failing.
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
    /// Former names that still refer to this store. The store `default` has an empty alias.
    QStringList aliases = {};
    /// Describes any problem with the name, and how to fix it.
    QString nameNote = {};
    /// Forgotten stores appear in a list only if the caller asks for them.
    bool isForgotten = false;
    /// The first 50 agents by name, excluding revoked ones.
    std::vector<StoreAgent> agents = {};
    int agentCount = 0;
    /// Why none of its online agents can use the store. Empty if one can.
    QString trouble = {};
    /// Secrets that are present.
    int secretCount = 0;
    /// The mount for requests that don't specify one. Empty while it's unknown, and for store types
    /// without mounts.
    QString defaultMount = {};
    /// A different default mount that all agents currently report. It takes effect once an
    /// administrator confirms it.
    QString reportedMount = {};
    /// Describes any problem with the default mount, and how to fix it.
    QString mountNote = {};
    /// Describes which agent locks which of the store's secrets. Empty if none are locked.
    QString lockText = {};
    /// Names the agents that would serve the store's locked secrets without an order, and explains
    /// what to do.
    QString lockNote = {};
    /// Names the temporary database users whose removal is overdue.
    QString databaseUserNote = {};
    /// Whether the server starts discoveries by itself.
    bool autoDiscover = true;
    /// The store's own discovery interval, if it has one. In a request that changes the store, 0
    /// removes the interval, and an unset value leaves it unchanged.
    std::optional<int> discoverIntervalSeconds = {};
    /// The interval that is in effect. Unset while automatic discovery is off.
    std::optional<int> discoverEverySeconds = {};
    /// The end of the last discovery that succeeded.
    std::optional<core::Timestamp> lastDiscoveryAt = {};
    /// Explains why the last discovery failed, which places it couldn't list, or why no discovery
    /// can run.
    QString discoveryNote = {};
    std::optional<OpenEnum<StoreHealth>> health = {};
    /// For example `13 secrets found.`, or the cause of the problem.
    QString healthText = {};
    core::Timestamp createdAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Store &) const = default;

    [[nodiscard]] bool hasHealth(StoreHealth wanted) const { return health && *health == wanted; }

    /// True if an agent is online, but the store is failing or hasn't been shown to work yet.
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
    /// Confirms that the store that already has this name is the same store, so the two are merged.
    bool merge = false;

    static constexpr auto fields()
    {
        return FieldList{field("name", &StoreNameEdit::name).changeable().ofLength(1, 253),
                         field("merge", &StoreNameEdit::merge).optionalToChange()};
    }
};

/// The request body for releasing a store's former name.
struct StoreAliasDrop
{
    QString alias = {};

    static constexpr auto fields()
    {
        return FieldList{field("alias", &StoreAliasDrop::alias).changeable().ofLength(0, 253)};
    }
};

} // namespace sb::api
