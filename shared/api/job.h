// Jobs of agents.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

enum class JobType { Patch, Read, Discover, Revoke };
enum class JobStatus { Queued, Claimed, Succeeded, Failed, Expired };

constexpr EnumNames<JobType, 4> enumNames(JobType)
{
    return {{{JobType::Patch, u"patch"},
             {JobType::Read, u"read"},
             {JobType::Discover, u"discover"},
             {JobType::Revoke, u"revoke"}}};
}

constexpr EnumNames<JobStatus, 5> enumNames(JobStatus)
{
    return {{{JobStatus::Queued, u"queued"},
             {JobStatus::Claimed, u"claimed"},
             {JobStatus::Succeeded, u"succeeded"},
             {JobStatus::Failed, u"failed"},
             {JobStatus::Expired, u"expired"}}};
}

/// What a discovery has found.
struct DiscoveryResult
{
    static constexpr QLatin1StringView schemaName{"DiscoveryResult"};

    int found = 0;
    /// How many of the found secrets weren't already known to be present.
    int added = 0;
    /// Secrets that this discovery has marked as missing.
    int missing = 0;
    /// The number of places that the agent isn't permitted to list.
    int notListed = 0;
    /// A human-readable summary of these numbers.
    QString text = {};

    bool operator==(const DiscoveryResult &) const = default;

    static constexpr auto fields()
    {
        using R = DiscoveryResult;
        return FieldList{field("found", &R::found).readable(), field("added", &R::added).readable(),
                         field("missing", &R::missing).readable(),
                         field("not_listed", &R::notListed).readable(),
                         field("text", &R::text).readable()};
    }
};

struct Job
{
    QUuid id = {};
    OpenEnum<JobType> type = JobType::Patch;
    OpenEnum<JobStatus> status = JobStatus::Queued;
    /// Conditions for the claiming agent: `provider`, `cluster_name` and `agent_id`, each optional.
    QJsonObject agentScope = {};
    std::optional<QString> scopeProvider = {};
    std::optional<QString> scopeCluster = {};
    std::optional<QUuid> scopeAgent = {};
    /// Unset for a manually started discovery, and while the request has no store.
    std::optional<QUuid> storeId = {};
    QJsonObject payload = {};
    /// Empty for a discovery, and for the removal of a database user.
    std::optional<QUuid> requestId = {};
    /// The access request's secret and requester are set only if the caller may see that request.
    QString secretRef = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    /// Set for a request's job, and also for the discovery of a single secret.
    std::optional<QUuid> secretId = {};
    QString requesterName = {};
    QUuid correlationId = {};
    /// The last agent that claimed the job. Kept after the lease expires, until another agent
    /// claims it.
    std::optional<QUuid> claimedBy = {};
    std::optional<QUuid> claimId = {};
    std::optional<core::Timestamp> claimedAt = {};
    std::optional<core::Timestamp> claimExpiresAt = {};
    bool claimUsed = false;
    int attempts = 0;
    int idleClaims = 0;
    /// How often the job was released because of a problem with the secret store.
    int storeTroubles = 0;
    /// True if the agent has to generate some of the values.
    bool generates = false;
    /// The version that an agent read before it started writing. Set for as long as it's unknown
    /// whether that write took effect. An empty string means that the secret didn't exist.
    std::optional<QString> writeVersion = {};
    /// The agent's own marker for that write. It's opaque to the server.
    std::optional<QString> writeMark = {};
    QString error = {};
    /// An agent's message about a job that hasn't failed, such as why the job is waiting or which
    /// keys were left out.
    QString note = {};
    /// Set for a discovery that has succeeded and reported its secrets.
    std::optional<DiscoveryResult> result = {};
    /// True if the server itself started this discovery, for a store or a single secret. A failure
    /// then doesn't raise an alert.
    bool isAutomatic = false;
    std::optional<core::Timestamp> finishedAt = {};
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Job &) const = default;

    [[nodiscard]] QString shownName() const
    {
        return secretName.isEmpty() ? secretRef : secretName;
    }

    static constexpr auto fields()
    {
        return FieldList{field("id", &Job::id).readable(),
                         field("job_type", &Job::type).readable(),
                         field("status", &Job::status).readable(),
                         field("agent_scope", &Job::agentScope).readable(),
                         field("scope_provider", &Job::scopeProvider),
                         field("scope_cluster", &Job::scopeCluster),
                         field("scope_agent", &Job::scopeAgent),
                         field("store_id", &Job::storeId),
                         field("payload", &Job::payload),
                         field("request_id", &Job::requestId).readableIfSet(),
                         field("secret_ref", &Job::secretRef).readableIfSet().computed(),
                         field("secret_name", &Job::secretName).readableIfSet().computed(),
                         field("secret_id", &Job::secretId).readableIfSet(),
                         field("requester_name", &Job::requesterName).readableIfSet().computed(),
                         field("claimed_by", &Job::claimedBy).readableIfSet(),
                         field("claim_id", &Job::claimId),
                         field("claimed_at", &Job::claimedAt),
                         field("claim_expires_at", &Job::claimExpiresAt).readableIfSet(),
                         field("claim_used", &Job::claimUsed),
                         field("attempts", &Job::attempts).readable(),
                         field("correlation_id", &Job::correlationId).readable(),
                         field("idle_claims", &Job::idleClaims),
                         field("store_troubles", &Job::storeTroubles),
                         field("generates", &Job::generates),
                         field("write_version", &Job::writeVersion),
                         field("write_mark", &Job::writeMark),
                         field("error", &Job::error).readableIfSet(),
                         field("note", &Job::note).readableIfSet(),
                         field("result", &Job::result).readableIfSet(),
                         field("is_automatic", &Job::isAutomatic).readable(),
                         field("finished_at", &Job::finishedAt),
                         field("created_at", &Job::createdAt).readable(),
                         field("updated_at", &Job::updatedAt).readable()};
    }
};

} // namespace sb::api
