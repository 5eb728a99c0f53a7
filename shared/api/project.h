// Projects, their environments, and the locations that an environment claims.
#pragma once

#include "shared/api/location.h"
#include "shared/api/policy.h"

namespace sb::api {

enum class ProjectStatus { Active, Archived };

constexpr EnumNames<ProjectStatus, 2> enumNames(ProjectStatus)
{
    return {{{ProjectStatus::Active, u"active"}, {ProjectStatus::Archived, u"archived"}}};
}

struct Project
{
    QUuid id = {};
    QString name = {};
    QString ownerTeamId = {};
    OpenEnum<ProjectStatus> status = ProjectStatus::Active;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Project &) const = default;

    [[nodiscard]] bool isActive() const { return status == ProjectStatus::Active; }

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Project::id).readable(),
            field("name", &Project::name).readable().requiredToCreate().ofLength(1, 200),
            field("owner_team_id", &Project::ownerTeamId)
                .readableIfSet()
                .creatable()
                .titled("owner"),
            field("status", &Project::status).readable().creatable().changeable(),
            field("created_at", &Project::createdAt).readable(),
            field("updated_at", &Project::updatedAt).readable()};
    }
};

/// A request belongs to the environment if its location matches this target. An unset member
/// matches everything.
struct EnvironmentTarget
{
    static constexpr QLatin1StringView schemaName{"EnvironmentTarget"};

    QString providerType = {};
    std::optional<QString> clusterName = {};
    std::optional<QString> kvMount = {};
    QString secretRefPrefix = {};

    bool operator==(const EnvironmentTarget &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("provider_type", &EnvironmentTarget::providerType).readable().requiredToCreate(),
            field("cluster_name", &EnvironmentTarget::clusterName).readableIfSet().creatable(),
            field("kv_mount", &EnvironmentTarget::kvMount).readableIfSet().creatable(),
            field("secret_ref_prefix", &EnvironmentTarget::secretRefPrefix)
                .readable()
                .requiredToCreate()};
    }
};

/// The monitoring settings for an environment's secrets.
struct WatchRule
{
    static constexpr QLatin1StringView schemaName{"WatchRule"};

    /// A secret is due this long after its last change. If 0, only secrets with their own date
    /// become due.
    std::int64_t maxAgeSeconds = 0;
    bool outsideChanges = false;
    /// Same format as in a workflow. URLs are redacted for callers who may not edit the
    /// environment.
    QStringList notificationChannels = {};

    bool operator==(const WatchRule &) const = default;

    static constexpr auto fields()
    {
        using W = WatchRule;
        return FieldList{
            field("max_age_seconds", &W::maxAgeSeconds).readable().optionalToChange(),
            field("outside_changes", &W::outsideChanges).readable().optionalToChange(),
            field("notification_channels", &W::notificationChannels).readable().optionalToChange()};
    }
};

struct Environment
{
    QUuid id = {};
    QUuid projectId = {};
    QString name = {};
    OpenEnum<EnvironmentType> type = EnvironmentType::Other;
    std::vector<EnvironmentTarget> targets = {};
    /// Unset if the environment isn't monitored.
    std::optional<WatchRule> watch = {};
    /// Incremented on every edit, and sent as the ETag of responses.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    QJsonObject source = {};

    bool operator==(const Environment &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Environment::id).readable(),
            field("project_id", &Environment::projectId).readable().requiredToCreate(),
            field("name", &Environment::name).readable().requiredToCreate().ofLength(1, 200),
            field("type", &Environment::type).readable().creatable(),
            field("targets", &Environment::targets).readable().creatable().changeable(),
            field("watch", &Environment::watch).readableIfSet().computed(),
            field("revision", &Environment::revision),
            field("created_at", &Environment::createdAt).readable(),
            field("updated_at", &Environment::updatedAt).readable()};
    }
};

/// The body that changes the type of an environment.
struct EnvironmentTypeEdit
{
    OpenEnum<EnvironmentType> type = EnvironmentType::Other;

    static constexpr auto fields()
    {
        return FieldList{field("type", &EnvironmentTypeEdit::type).changeable()};
    }
};

/// The response to creating an environment or replacing its targets.
struct WrittenEnvironment : Environment
{
    /// Lint findings about the targets.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return Environment::fields().with(
            field("warnings", &WrittenEnvironment::warnings).readable(),
            field("effect", &WrittenEnvironment::effect).readableIfSet());
    }
};

} // namespace sb::api
