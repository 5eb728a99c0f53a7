// The place of a secret.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// Identifies a secret across all stores. Access rules, grants and agents use it.
struct Location
{
    QString providerType = {};
    std::optional<QString> clusterName = {};
    /// If unset, the agent's default mount is used.
    std::optional<QString> kvMount = {};
    /// kvPrefix and target_secret_ref, joined by a slash.
    QString effectiveRef = {};

    bool operator==(const Location &) const = default;

    static constexpr QLatin1StringView schemaName{"Location"};

    static constexpr auto fields()
    {
        return FieldList{field("provider_type", &Location::providerType).readable(),
                         field("cluster_name", &Location::clusterName).readableIfSet(),
                         field("kv_mount", &Location::kvMount).readableIfSet(),
                         field("effective_ref", &Location::effectiveRef).readable()};
    }
};

/// The store of agents that report no name, and of requests that name none while their type has no
/// store.
inline constexpr QLatin1StringView defaultStore{"default"};

/// True for `defaultStore`, and for the variants such as `default-2` that an upgrade uses if that
/// name is taken. The same rule as sb_is_default_store.
[[nodiscard]] bool isDefaultStore(const QString &name);

/// Resolves a secret's name to its location, using the options in `target_provider_config`. The
/// server, agents and clients must all agree on the result, or a lock would be ineffective. Nothing
/// is validated: an empty store name or option counts as absent, and so does an option that the
/// store type doesn't have.
[[nodiscard]] Location locationOf(const QString &providerType, const QString &clusterName,
                                  const QJsonObject &providerConfig, const QString &secretRef);

enum class EnvironmentType { Dev, Staging, Uat, Prod, Other };

constexpr EnumNames<EnvironmentType, 5> enumNames(EnvironmentType)
{
    return {{{EnvironmentType::Dev, u"dev"},
             {EnvironmentType::Staging, u"staging"},
             {EnvironmentType::Uat, u"uat"},
             {EnvironmentType::Prod, u"prod"},
             {EnvironmentType::Other, u"other"}}};
}

/// The project and environment that a secret belongs to.
struct ProjectEnvironment
{
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    /// Set only by the server.
    std::optional<OpenEnum<EnvironmentType>> environmentType = {};

    bool operator==(const ProjectEnvironment &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("project_id", &ProjectEnvironment::projectId).readable(),
            field("environment", &ProjectEnvironment::environment).readable(),
            field("environment_type", &ProjectEnvironment::environmentType).readableIfSet()};
    }
};

} // namespace sb::api
