#include "server/inventory/automatic_discovery.h"

#include "server/agents/job_repository.h"
#include "server/agents/store_repository.h"
#include "server/identity/login/call_rate_repository.h"
#include "server/inventory/discovery.h"
#include "server/inventory/discovery_job_repository.h"
#include "server/inventory/secret_reports.h"
#include "server/locks/lock_repository.h"
#include "server/locks/store_locks.h"
#include "shared/api/job_payload.h"
#include "shared/api/literal_names.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using storage::Transaction;

namespace {

constexpr auto oncePerSecret = 1min;
constexpr int perCallerAndMinute = 60;
/// The maximum number of inspections that one listing triggers. For any further secrets, the keys
/// are fetched when a voter opens the request.
constexpr std::size_t maxInspectionsPerListing = 60;
/// How long an automatic discovery may stay queued. We then expire it, because its agent may be
/// gone and a new job can go to another agent.
constexpr auto maxWait = 10min;

/// Builds a discover job. If `place` has a secret's path, the job inspects that secret. Otherwise
/// it lists the secrets under `prefix`, or all secrets if there is no prefix.
///
/// Only some agents can list a store that they have no name for, so a job for the store `default`
/// is assigned to `agentId`, which must be able to.
api::Job discoveryOf(const QUuid &storeId, const api::Location &place, const QUuid &agentId,
                     const std::optional<QString> &prefix, const QString &knownVersion = {})
{
    const QUuid id = QUuid::createUuid();
    QJsonObject config;
    if (place.kvMount)
        config.insert(u"kvMount"_s, *place.kvMount);
    api::Job job{.id = id,
                 .type = api::JobType::Discover,
                 .agentScope = {{u"provider"_s, place.providerType}},
                 .scopeProvider = place.providerType,
                 .scopeCluster = place.clusterName,
                 .storeId = storeId,
                 .payload = api::toJson({.providerType = place.providerType,
                                         .providerConfig = config,
                                         .clusterName = place.clusterName.value_or(QString()),
                                         .scope = prefix,
                                         .inspectedRef = place.effectiveRef,
                                         .knownVersion = knownVersion}),
                 .correlationId = id,
                 .isAutomatic = true};
    if (place.clusterName && !api::isDefaultStore(*place.clusterName)) {
        job.agentScope.insert(u"cluster_name"_s, *place.clusterName);
    } else {
        job.scopeAgent = agentId;
        job.agentScope.insert(u"agent_id"_s, core::toText(agentId));
    }
    return job;
}

std::optional<QString> unlessEmpty(const QString &text)
{
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

/// Like discovery_jobs::findInspection(), but returns nullopt for a locked secret, which the agent
/// only reads for a signed order.
std::optional<storage::Inspection> findAllowedInspection(Transaction &tx, const QUuid &secretId,
                                                         std::chrono::milliseconds recent)
{
    auto found = storage::discovery_jobs::findInspection(tx, secretId, recent);
    if (found && found->mayBeLocked &&
        domain::lockingAgentOf(storage::locks::listAt(tx, found->storeId, found->location)))
        return std::nullopt;
    return found;
}

std::optional<AuditEvent> queueInspection(Transaction &tx, const QUuid &secretId,
                                          const storage::Inspection &inspection,
                                          std::chrono::milliseconds recent)
{
    const api::Location &location = inspection.location;
    api::Job job = discoveryOf(inspection.storeId, location, inspection.agentId, std::nullopt,
                               inspection.knownVersion);
    job.secretId = secretId;
    const QString abilities =
        api::withAbilityForName(u"inspect"_s, location.providerType, location.effectiveRef);
    if (!storage::jobs::insertScheduled(
            tx, job,
            {.target = secretResource(secretId), .recent = recent, .requiredAbility = abilities}))
        return std::nullopt;
    return AuditEvent{.action = u"secret.inspect"_s,
                      .resource = secretResource(secretId),
                      .metadata = {{u"provider_type"_s, location.providerType},
                                   {u"secret_ref"_s, location.effectiveRef},
                                   {u"job_id"_s, core::toText(job.id)}},
                      .correlationId = job.correlationId};
}

} // namespace

std::vector<AuditEvent> discoverDueStores(Transaction &tx,
                                          std::optional<std::chrono::milliseconds> setting)
{
    std::vector<AuditEvent> events;
    for (const QUuid &id : storage::discovery_jobs::expireAutomatic(tx, maxWait))
        events.push_back(
            {.action = u"job.expire"_s, .resource = jobResource(id), .correlationId = id});
    auto due = storage::stores::listIdle(tx);
    std::erase_if(due, [&](const storage::IdleDiscovery &idle) {
        return idle.idleFor && *idle.idleFor < domain::discoveryInterval(idle.ownIntervalSeconds,
                                                                         setting, idle.lastFound);
    });
    QStringList storeIds;
    for (const storage::IdleDiscovery &discovery : due)
        storeIds.append(core::toText(discovery.storeId));
    const auto available = storage::stores::listDue(tx, storeIds);
    QSet<QUuid> busyAgents;
    for (const storage::IdleDiscovery &discovery : due) {
        const auto found =
            std::ranges::find(available, discovery.storeId,
                              [](const storage::DueStore &each) { return each.store.id; });
        if (found == available.end() || busyAgents.contains(found->agentId))
            continue;
        const auto &[store, agentId] = *found;
        busyAgents.insert(agentId);
        const api::Job job = discoveryOf(store.id,
                                         {.providerType = store.providerType,
                                          .clusterName = unlessEmpty(store.name),
                                          .kvMount = discovery.mount},
                                         agentId, discovery.prefix);
        const QString &target = discovery.target;
        if (storage::jobs::insertScheduled(tx, job, {.target = target}))
            events.push_back(
                {.action = u"job.enqueue"_s,
                 .resource = jobResource(job.id),
                 .metadata = {{u"job_type"_s, job.type.text()}, {u"discover_target"_s, target}},
                 .correlationId = job.correlationId});
    }
    return events;
}

std::optional<AuditEvent> askForKeys(Transaction &tx, const domain::Caller &caller,
                                     const QUuid &secretId)
{
    const auto inspection = findAllowedInspection(tx, secretId, oncePerSecret);
    if (!inspection ||
        storage::call_rates::take(tx, u"inspect:"_s + core::toText(caller.id), perCallerAndMinute))
        return std::nullopt;
    return queueInspection(tx, secretId, *inspection, oncePerSecret);
}

std::vector<AuditEvent> askForNewKeys(Transaction &tx, const QUuid &storeId,
                                      const QSet<QUuid> &secretIds)
{
    std::vector<AuditEvent> events;
    if (secretIds.isEmpty())
        return events;
    for (const QUuid &id : storage::discovery_jobs::listRequestedSecrets(tx, storeId)) {
        // No minimum interval applies here, because even a recent result was for a different
        // version.
        const auto inspection =
            secretIds.contains(id) ? findAllowedInspection(tx, id, 0ms) : std::nullopt;
        if (auto asked = inspection ? queueInspection(tx, id, *inspection, 0ms) : std::nullopt) {
            asked->actor = u"system"_s;
            events.push_back(std::move(*asked));
        }
        if (events.size() == maxInspectionsPerListing)
            break;
    }
    return events;
}

} // namespace sb::services
