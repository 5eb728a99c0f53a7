// What a job tells its agent to do (docs/agent-protocol.md).
#pragma once

#include "shared/api/location.h"
#include "shared/api/value_kinds.h"
#include "shared/core/result.h"

namespace sb::api {

/// A new value that the agent fetches from the server.
struct WrapOfKey
{
    QUuid id = {};
    QString key = {};

    static constexpr auto fields()
    {
        return FieldList{field("wrap_id", &WrapOfKey::id).readable(),
                         field("key_name", &WrapOfKey::key).readable()};
    }
};

/// The patch that an undo takes back.
struct UndonePatch
{
    /// Required, because an empty one says that there was no secret, and removes all keys.
    QString versionBefore = {};
    QString versionAfter = {};
    /// `versionAfter` was made between these times.
    std::optional<core::Timestamp> requestedAt = {};
    std::optional<core::Timestamp> executedAt = {};

    static constexpr auto fields()
    {
        return FieldList{field("version_before", &UndonePatch::versionBefore).readable(),
                         field("version_after", &UndonePatch::versionAfter).readable(),
                         field("requested_at", &UndonePatch::requestedAt).readableIfSet(),
                         field("executed_at", &UndonePatch::executedAt).readableIfSet()};
    }
};

/// An agent with this ability runs deletes and restores. It builds on `versions`.
inline constexpr QStringView deleteAbility = u"delete";

/// The version that a job deletes, or brings back. Both jobs have the type `patch`, and no keys.
/// Before its call to the store, the agent records this version as a write: with `exists` true for
/// a delete, and false for a restore.
///
/// A delete that has succeeded reports:
/// - `version_before`: the version that was really deleted. Only with
///   ProviderType::deletesAllVersions can it be another one than this. No `version_after`.
/// - `secret_before`: `exists` true, that version, and its time if the store tells it. Form and
/// keys
///   only if this claim has read that version.
/// - `secret`: only `exists` false.
///
/// A restore that has succeeded reports:
/// - `version_after`: always this version. No `version_before`.
/// - `secret_before`: `exists` false. But the same as `secret` if the secret was there without any
///   write of this job, as after a restore in the store.
/// - `secret`: `exists` true, with version, times, form and keys, as after a read.
///
/// A failure reports `wrote_nothing` and the `secret` of its last read, unless a write of this or
/// an earlier claim may have taken effect. Then it reports neither.
struct DeletedVersion
{
    /// Required, and never empty.
    QString version = {};
    /// Unset if the store does not tell it.
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// Only for a restore, which requires it: the request of the delete.
    QUuid requestId = {};

    static constexpr auto fields()
    {
        using D = DeletedVersion;
        return FieldList{field("version", &D::version).readable(),
                         field("version_created_at", &D::versionCreatedAt).readableIfSet(),
                         field("request_id", &D::requestId).readableIfSet()};
    }
};

/// The temporary database user that a read must create.
struct RequestedDatabaseUser
{
    /// Identifies the requester and the request. Only lowercase ASCII letters, digits and hyphens.
    QString name = {};
    /// The longest that the user may last, counted from the claim.
    std::int64_t seconds = 0;

    static constexpr auto fields()
    {
        return FieldList{field("name", &RequestedDatabaseUser::name).readable(),
                         field("seconds", &RequestedDatabaseUser::seconds).readable()};
    }
};

/// An empty text counts as absent.
struct JobPayload
{
    QString providerType = {};
    QJsonObject providerConfig = {};
    QString clusterName = {};

    // For a patch or a read.
    QUuid requestId = {};
    /// Empty for an order, which names its secret itself.
    QString secretRef = {};
    /// An empty list reads all keys.
    std::optional<QStringList> keys = {};
    std::optional<ProjectEnvironment> projectEnvironment = {};
    QString order = {};
    QStringList signatures = {};

    // For a patch.
    std::optional<std::vector<WrapOfKey>> wraps = {};
    /// By key, the `length` and `alphabet` of each value that the agent makes.
    QJsonObject generatedValues = {};
    QStringList removedKeys = {};
    std::optional<UndonePatch> undo = {};
    /// True if the undo must not overwrite values that are newer than the undone patch.
    std::optional<bool> keepsNewer = {};
    /// When the secret is due after the patch.
    std::optional<core::Timestamp> dueAt = {};

    // For a patch that deletes or restores the secret. It has one of these, and changes no key.
    std::optional<DeletedVersion> toDelete = {};
    std::optional<DeletedVersion> toRestore = {};

    // For a discovery.
    /// Prefix of the names to list.
    std::optional<QString> scope = {};
    /// A listed secret must have all of these labels.
    QJsonObject labels = {};
    /// The only secret of an inspection. JSON must not have an empty one.
    QString inspectedRef = {};
    /// The version of that secret whose keys the server knows.
    QString knownVersion = {};

    /// For a read in a store with ProviderType::createsDatabaseUsers. Only the claim has it.
    std::optional<RequestedDatabaseUser> databaseUser = {};

    // For a revoke.
    QUuid databaseUserId = {};
    QString leaseId = {};
    /// As the agent reported it with the lease.
    QString issuer = {};

    static constexpr auto fields()
    {
        using P = JobPayload;
        return FieldList{field("target_provider_type", &P::providerType).readable(),
                         field("target_provider_config", &P::providerConfig).readable(),
                         field("cluster_name", &P::clusterName).readableIfSet(),
                         field("request_id", &P::requestId).readableIfSet(),
                         field("target_secret_ref", &P::secretRef).readableIfSet(),
                         field("target_keys", &P::keys).readableIfSet(),
                         field("target_scope", &P::projectEnvironment).readableIfSet(),
                         field("order", &P::order).readableIfSet(),
                         field("signatures", &P::signatures).readableIfSet(),
                         field("wraps", &P::wraps).readableIfSet(),
                         field("generate", &P::generatedValues).readableIfSet(),
                         field("remove", &P::removedKeys).readableIfSet(),
                         field("undo", &P::undo).readableIfSet(),
                         field("keep_newer", &P::keepsNewer).readableIfSet(),
                         field("due_at", &P::dueAt).readableIfSet(),
                         field("delete", &P::toDelete).readableIfSet(),
                         field("restore", &P::toRestore).readableIfSet(),
                         field("scope", &P::scope).readableIfSet(),
                         field("label_selector", &P::labels).readableIfSet(),
                         field("secret_ref", &P::inspectedRef).readableIfSet(),
                         field("known_version", &P::knownVersion).readableIfSet(),
                         field("database_user", &P::databaseUser).readableIfSet(),
                         field("database_user_id", &P::databaseUserId).readableIfSet(),
                         field("lease_id", &P::leaseId).readableIfSet(),
                         field("issuer", &P::issuer).readableIfSet()};
    }
};

/// Returns the payload as the table and the claim have it.
[[nodiscard]] QJsonObject toJson(const JobPayload &payload);

/// Ignores unknown members. Requires no member, because that depends on the kind of job. Returns
/// InvalidField with a detail for each member that has a wrong form.
[[nodiscard]] core::Result<JobPayload> jobPayloadFrom(const QJsonObject &json);

/// Reads `AccessRequest::undone`.
[[nodiscard]] core::Result<UndonePatch> undonePatchFrom(const QJsonObject &json);

} // namespace sb::api
