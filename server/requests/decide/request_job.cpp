#include "server/requests/decide/request_job.h"

#include "server/platform/common/scope_match.h"
#include "server/requests/unencrypted_type.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/literal_names.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString textOf(const QUuid &id)
{
    return id.toString(QUuid::WithoutBraces);
}

/// Adds what a patch writes and removes (docs/agent-protocol.md).
void addChange(api::JobPayload &payload, const AccessRequest &request, const JobInputs &inputs)
{
    payload.wraps = inputs.wraps;
    for (api::WrapOfKey &wrap : *payload.wraps)
        wrap.type = api::fromName<api::ValueType>(request.valueTypes.value(wrap.key).toString());
    if (request.deletesOrRestores()) {
        (request.deletesSecret ? payload.toDelete : payload.toRestore) =
            api::DeletedVersion{.version = request.targetVersion,
                                .versionCreatedAt = request.targetVersionCreatedAt,
                                .requestId = request.undoesId.value_or(QUuid())};
        return;
    }
    payload.generatedValues = request.generatedValues;
    payload.dueAt = request.dueAt;
    if (!request.undoesId) {
        payload.removedKeys = request.removedKeys;
        return;
    }
    payload.undo = api::undonePatchFrom(request.undone).value();
    if (!request.overwriteNewer.value_or(false))
        payload.keepsNewer = true;
}

/// A read job without keys reads all values, so no other request type may ever fall through to a
/// read job.
api::JobType jobTypeOf(RequestType type)
{
    switch (type) {
    case RequestType::Patch:
        break;
    case RequestType::Read:
        return api::JobType::Read;
    }
    return api::JobType::Patch;
}

api::JobPayload payloadOf(const AccessRequest &request, const JobInputs &inputs)
{
    api::JobPayload payload{.providerType = request.targetProviderType,
                            .providerConfig = request.targetProviderConfig,
                            .clusterName = request.clusterName.value_or(QString()),
                            .requestId = request.id,
                            .keys = request.targetKeys,
                            .projectEnvironment =
                                api::ProjectEnvironment{.projectId = request.projectId,
                                                        .environment = request.environment}};
    if (request.kvMount)
        payload.providerConfig.insert(u"kvMount"_s, *request.kvMount);
    if (request.isPatch())
        addChange(payload, request, inputs);
    // Omit the secret's name for a signed order. That makes an agent without support for orders
    // fail the job, instead of writing the sealed bytes as the value.
    if (request.isSigned()) {
        payload.order = request.order;
        payload.signatures = request.signatures;
    } else {
        payload.secretRef = request.targetSecretRef;
    }
    return payload;
}

std::optional<QString> abilityFor(const AccessRequest &request, const api::JobPayload &payload)
{
    if (createsDatabaseUser(request))
        return api::databaseUsersAbility.toString();
    if (!payload.order.isEmpty())
        return api::withAbilityForName(u"orders"_s, request.targetProviderType,
                                       request.effectiveRef);
    if (request.deletesOrRestores())
        return api::withAbilityForName(api::deleteAbility.toString(), request.targetProviderType,
                                       request.effectiveRef);
    // This ability implies the abilities for removals and undos.
    if (api::needsAnyNames(request.targetProviderType, request.effectiveRef))
        return api::anyNamesAbility.toString();
    if (payload.undo)
        return u"undo"_s;
    return payload.removedKeys.isEmpty() ? std::nullopt : std::optional(u"remove"_s);
}

/// Returns the space-separated abilities that an agent needs for the job.
std::optional<QString> abilitiesFor(const AccessRequest &request, const api::JobPayload &payload)
{
    QStringList abilities;
    if (const auto ability = abilityFor(request, payload))
        abilities.append(*ability);
    if (!request.valueTypes.isEmpty())
        abilities.append(api::typesAbility.toString());
    // Approvers aren't warned if the parameter exists. Should it disappear, the server can only
    // stop an agent that records its writes.
    if (unencryptedTypeOf(request))
        abilities.append(u"versions"_s);
    return abilities.isEmpty() ? std::nullopt : std::optional(abilities.join(u' '));
}

} // namespace

RequestJob jobFor(const AccessRequest &request, const JobInputs &inputs, const QUuid &jobId)
{
    const api::JobPayload payload = payloadOf(request, inputs);
    RequestJob job{api::Job{
        .id = jobId,
        .type = jobTypeOf(request.type),
        .agentScope = {{u"provider"_s, request.targetProviderType}},
        .scopeProvider = request.targetProviderType,
        .scopeCluster = request.clusterName,
        .payload = api::toJson(payload),
        .requestId = request.id,
        .correlationId = request.id,
        .generates = !payload.generatedValues.isEmpty(),
    }};
    job.requiredAbility = abilitiesFor(request, payload);
    if (request.clusterName)
        job.agentScope.insert(u"cluster_name"_s, *request.clusterName);
    if (request.isSigned()) {
        job.scopeAgent = request.orderAgentId;
        job.agentScope.insert(u"agent_id"_s, textOf(request.orderAgentId.value()));
    }
    return job;
}

} // namespace sb::domain
