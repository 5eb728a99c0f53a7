// Secrets that agents found in their stores: names and metadata, never values.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/location.h"
#include "shared/api/request_summary.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

enum class SecretStatus { Present, Missing };

constexpr EnumNames<SecretStatus, 2> enumNames(SecretStatus)
{
    return {{{SecretStatus::Present, u"present"}, {SecretStatus::Missing, u"missing"}}};
}

/// `Due` sorts by due date, earliest first. `Project` sorts by project and environment name.
/// Secrets without these values come last.
enum class SecretOrder { Name, Due, Project };

constexpr EnumNames<SecretOrder, 3> enumNames(SecretOrder)
{
    return {{{SecretOrder::Name, u"name"},
             {SecretOrder::Due, u"due"},
             {SecretOrder::Project, u"project"}}};
}

struct DiscoveredSecret
{
    QUuid id = {};
    /// Empty for a store without a name.
    QString clusterName = {};
    QString providerType = {};
    /// The full reference, kvPrefix included.
    QString secretRef = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    QJsonObject providerConfig = {};
    /// The environment that the secret belongs to, and its project. Both are unset if no
    /// environment claims the secret.
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    QString projectName = {};
    std::optional<OpenEnum<EnvironmentType>> environmentType = {};
    /// All label values are strings.
    QJsonObject labels = {};
    QString version = {};
    QString checksum = {};
    OpenEnum<SecretStatus> status = SecretStatus::Present;
    /// True if the secret has no value that an agent can read, for example because it's disabled.
    /// Otherwise unset, never false.
    std::optional<bool> unreadable = {};
    /// As reported by the provider.
    std::optional<core::Timestamp> createdAtSource = {};
    std::optional<core::Timestamp> updatedAtSource = {};
    core::Timestamp firstSeenAt = {};
    core::Timestamp lastSeenAt = {};
    /// When the secret's value was written.
    std::optional<core::Timestamp> changedAt = {};
    std::optional<core::Timestamp> dueAt = {};
    /// True if the value may be older than `changedAt`. Otherwise unset, never false.
    std::optional<bool> mayBeOlder = {};
    /// True if `dueAt` is based on an uncertain age (see `mayBeOlder`). Otherwise unset, never
    /// false.
    std::optional<bool> mayBeDueEarlier = {};
    /// When a change outside the broker was last noticed.
    std::optional<core::Timestamp> changedOutsideAt = {};
    /// Set if the search includes key names: the first few keys that contain a search word.
    QStringList matchingKeys = {};
    /// True if an open request would give the secret a new value. Otherwise unset, never false.
    std::optional<bool> changeWaits = {};
    /// Such as `310 days overdue`, `change waits` and `changed outside`.
    std::vector<RequestTag> tags = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const DiscoveredSecret &) const = default;

    [[nodiscard]] QString shownName() const
    {
        return secretName.isEmpty() ? secretRef : secretName;
    }

    static constexpr auto fields()
    {
        using Secret = DiscoveredSecret;
        return FieldList{
            field("id", &Secret::id).readable(),
            field("cluster_name", &Secret::clusterName).readable().titled("store"),
            field("provider_type", &Secret::providerType).readable().titled("provider"),
            field("secret_ref", &Secret::secretRef).readable().titled("ref"),
            field("secret_name", &Secret::secretName).readableIfSet().computed(),
            field("provider_config", &Secret::providerConfig)
                .readableIfSet()
                .titled("configuration"),
            field("project_id", &Secret::projectId).readableIfSet().computed(),
            field("environment", &Secret::environment).readableIfSet().computed(),
            field("project_name", &Secret::projectName).readableIfSet().computed(),
            field("environment_type", &Secret::environmentType).readableIfSet().computed(),
            field("change_waits", &Secret::changeWaits).readableIfSet().computed(),
            field("tags", &Secret::tags).readableIfSet().computed(),
            field("labels", &Secret::labels).readable(),
            field("version", &Secret::version).readableIfSet(),
            field("checksum", &Secret::checksum).readableIfSet(),
            field("status", &Secret::status).readable(),
            field("unreadable", &Secret::unreadable).readableIfSet().computed(),
            field("created_at_source", &Secret::createdAtSource).readableIfSet().titled("created"),
            field("updated_at_source", &Secret::updatedAtSource).readableIfSet().titled("updated"),
            field("first_seen_at", &Secret::firstSeenAt).readable(),
            field("last_seen_at", &Secret::lastSeenAt).readable(),
            field("changed_at", &Secret::changedAt).readableIfSet(),
            field("due_at", &Secret::dueAt).readableIfSet().computed(),
            field("changed_outside_at", &Secret::changedOutsideAt).readableIfSet(),
            field("matching_keys", &Secret::matchingKeys).readableIfSet().computed(),
            field("may_be_older", &Secret::mayBeOlder).readableIfSet().computed(),
            field("may_be_due_earlier", &Secret::mayBeDueEarlier).readableIfSet().computed()};
    }
};

/// Counts the secrets that need attention, among those that the caller may list.
struct SecretsSummary
{
    std::int64_t overdue = 0;
    /// The number of overdue secrets that have a change waiting.
    std::int64_t overdueWithChange = 0;
    std::int64_t changedOutside = 0;
    /// For example `9 overdue, 7 of which have a pending change. 2 changed outside.` Empty if all
    /// numbers are 0.
    QString text = {};
    /// Explains where outside changes aren't detected, and how to turn detection on.
    QString watchNote = {};

    bool operator==(const SecretsSummary &) const = default;

    static constexpr auto fields()
    {
        using S = SecretsSummary;
        return FieldList{field("overdue", &S::overdue).readable(),
                         field("overdue_with_change", &S::overdueWithChange).readable(),
                         field("changed_outside", &S::changedOutside).readable(),
                         field("text", &S::text).readable(),
                         field("watch_note", &S::watchNote).readableIfSet()};
    }
};

} // namespace sb::api
