// What a job tells its agent to do (docs/agent-protocol.md).
#pragma once

#include "shared/api/location.h"
#include "shared/api/value_kinds.h"
#include "shared/api/value_type.h"
#include "shared/core/result.h"

namespace sb::api {

/// A new value that the agent fetches from the server.
struct WrapOfKey
{
    QUuid id = {};
    QString key = {};
    /// If it's unset, the agent keeps the type of the key's current value where it can.
    std::optional<OpenEnum<ValueType>> type = {};

    static constexpr auto fields()
    {
        return FieldList{field("wrap_id", &WrapOfKey::id).readable(),
                         field("key_name", &WrapOfKey::key).readable(),
                         field("type", &WrapOfKey::type).readableIfSet()};
    }
};

/// The patch that an undo reverts.
struct UndonePatch
{
    /// Required, because an empty string means that the secret didn't exist, which makes the undo
    /// remove all keys.
    QString versionBefore = {};
    QString versionAfter = {};
    /// `versionAfter` was created between these two times.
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

/// The version of a secret that the server last heard about. It tells an agent when a replica
/// returns an outdated one.
struct LatestVersion
{
    QString version = {};
    /// By the store's clock. Unset if the store doesn't provide it.
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// When an agent reported writing this version. Only set while a replica may still lack it.
    std::optional<core::Timestamp> writtenAt = {};

    static constexpr auto fields()
    {
        using L = LatestVersion;
        return FieldList{field("version", &L::version).readable(),
                         field("version_created_at", &L::versionCreatedAt).readableIfSet(),
                         field("written_at", &L::writtenAt).readableIfSet()};
    }
};

/// A version whose values a patch may overwrite. If one of the keys has changed since, someone set
/// it in the store after the request was submitted.
struct BaseVersion
{
    QStringList keys = {};
    /// False if the secret didn't exist. Unset if the server has never seen it.
    std::optional<bool> exists = {};
    /// Empty if it's unknown.
    QString version = {};
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// Set if the server last saw this version before the submission at this time. Any version that
    /// the store created until then may be overwritten too.
    std::optional<core::Timestamp> submittedAt = {};

    bool operator==(const BaseVersion &) const = default;

    static constexpr auto fields()
    {
        using B = BaseVersion;
        return FieldList{field("keys", &B::keys).readable(),
                         field("exists", &B::exists).readableIfSet(),
                         field("version", &B::version).readableIfSet(),
                         field("version_created_at", &B::versionCreatedAt).readableIfSet(),
                         field("submitted_at", &B::submittedAt).readableIfSet()};
    }
};

/// An agent with this ability can run deletes and restores. It builds on the `versions` ability.
inline constexpr QStringView deleteAbility = u"delete";

/// The version that a job deletes or restores. Both jobs have the type `patch` and no keys. Before
/// calling the store, the agent records this version as a write, with `exists` true for a delete
/// and false for a restore.
///
/// A successful delete reports:
/// - `version_before`: the version that was actually deleted. It can differ from this version only
///   with ProviderType::deletesAllVersions. There is no `version_after`.
/// - `secret_before`: `exists` true, that version, and its time if the store provides it. Form and
///   keys are included only if that version was read during this claim.
/// - `secret`: only `exists` false.
///
/// A successful restore reports:
/// - `version_after`: always this version. There is no `version_before`.
/// - `secret_before`: `exists` false. However, it equals `secret` if the secret existed without any
///   write by this job, for example because it was restored directly in the store.
/// - `secret`: `exists` true, with version, times, form and keys, as after a read.
///
/// A failure reports `wrote_nothing` and the `secret` from its last read. If a write from this or
/// an earlier claim may have taken effect, it reports neither.
struct DeletedVersion
{
    /// Required, and never empty.
    QString version = {};
    /// Unset if the store doesn't provide it.
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// The ID of the delete request. Required for a restore, and unused otherwise.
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
    /// The user's maximum lifetime, counted from the claim.
    std::int64_t seconds = 0;

    static constexpr auto fields()
    {
        return FieldList{field("name", &RequestedDatabaseUser::name).readable(),
                         field("seconds", &RequestedDatabaseUser::seconds).readable()};
    }
};

/// In all members, an empty string counts as absent.
struct JobPayload
{
    QString providerType = {};
    QJsonObject providerConfig = {};
    QString clusterName = {};

    // Set for a patch or a read.
    QUuid requestId = {};
    /// Empty for a signed order, because the order itself names the secret.
    QString secretRef = {};
    /// An empty list reads all keys.
    std::optional<QStringList> keys = {};
    std::optional<ProjectEnvironment> projectEnvironment = {};
    QString order = {};
    QStringList signatures = {};
    /// Present only in the response to a claim, where an inspection has it too.
    std::optional<LatestVersion> latestVersion = {};
    /// The keys whose values the agent reports. Present only where `latestVersion` can be.
    QStringList plainKeys = {};

    // Set for a patch.
    std::optional<std::vector<WrapOfKey>> wraps = {};
    /// Maps each key whose value the agent generates to its `length` and `alphabet`.
    QJsonObject generatedValues = {};
    QStringList removedKeys = {};
    std::optional<UndonePatch> undo = {};
    /// True if the undo must not overwrite values that are newer than the undone patch.
    std::optional<bool> keepsNewer = {};
    /// Covers each of the patch's keys once. Present only in the response to a claim.
    std::optional<std::vector<BaseVersion>> bases = {};
    /// The secret's due date once the patch is written.
    std::optional<core::Timestamp> dueAt = {};

    // A patch that deletes or restores the secret has one of these two, and changes no keys.
    std::optional<DeletedVersion> toDelete = {};
    std::optional<DeletedVersion> toRestore = {};

    // The next members are for a discovery.
    /// Prefix of the names to list.
    std::optional<QString> scope = {};
    /// A listed secret must have all of these labels.
    QJsonObject labels = {};
    /// For an inspection: the one secret to inspect. If the JSON has this member, it must not be
    /// empty.
    QString inspectedRef = {};
    /// The version of the inspected secret whose keys the server already knows.
    QString knownVersion = {};

    /// For a read in a store with ProviderType::createsDatabaseUsers. Present only in the response
    /// to a claim.
    std::optional<RequestedDatabaseUser> databaseUser = {};

    // The remaining members are for a revoke job.
    QUuid databaseUserId = {};
    QString leaseId = {};
    /// The issuer that the agent reported along with the lease.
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
                         field("latest_version", &P::latestVersion).readableIfSet(),
                         field("plain_keys", &P::plainKeys).readableIfSet(),
                         field("wraps", &P::wraps).readableIfSet(),
                         field("generate", &P::generatedValues).readableIfSet(),
                         field("remove", &P::removedKeys).readableIfSet(),
                         field("undo", &P::undo).readableIfSet(),
                         field("keep_newer", &P::keepsNewer).readableIfSet(),
                         field("bases", &P::bases).readableIfSet(),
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

/// Returns the payload in the form that is stored in the database and sent with a claim.
[[nodiscard]] QJsonObject toJson(const JobPayload &payload);

/// Parses a payload, ignoring unknown members. No member is required here, because that depends on
/// the job type. Fails with InvalidField and a detail for each malformed member.
[[nodiscard]] core::Result<JobPayload> jobPayloadFrom(const QJsonObject &json);

/// Reads `AccessRequest::undone`.
[[nodiscard]] core::Result<UndonePatch> undonePatchFrom(const QJsonObject &json);

} // namespace sb::api
