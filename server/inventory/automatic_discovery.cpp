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
#include <functional>
#include <ranges>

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

storage::discovery_jobs::NewInspection inspectionJob(const storage::Inspection &inspection)
{
    const api::Location &location = inspection.location;
    api::Job job = discoveryOf(inspection.storeId, location, inspection.agentId, std::nullopt,
                               inspection.knownVersion);
    job.secretId = inspection.secretId;
    return {.job = job,
            .target =
                secretResource(inspection.secretId) + (inspection.isOpen ? u"/again"_s : QString()),
            .requiredAbility = api::withAbilityForName(u"inspect"_s, location.providerType,
                                                       location.effectiveRef)};
}

AuditEvent inspectionEvent(const storage::Inspection &inspection, const api::Job &job)
{
    return {.action = u"secret.inspect"_s,
            .resource = secretResource(inspection.secretId),
            .metadata = {{u"provider_type"_s, inspection.location.providerType},
                         {u"secret_ref"_s, inspection.location.effectiveRef},
                         {u"job_id"_s, core::toText(job.id)}},
            .correlationId = job.correlationId};
}

/// Returns the audit events of the jobs that were queued.
std::vector<AuditEvent> queueInspections(Transaction &tx,
                                         const std::vector<storage::Inspection> &inspections)
{
    std::vector<AuditEvent> events;
    if (inspections.empty())
        return events;
    const auto jobs =
        inspections | std::views::transform(inspectionJob) | std::ranges::to<std::vector>();
    const QSet<QUuid> inserted = storage::discovery_jobs::insertInspections(tx, jobs);
    for (const auto &[inspection, queued] : std::views::zip(inspections, jobs)) {
        if (inserted.contains(queued.job.id))
            events.push_back(inspectionEvent(inspection, queued.job));
    }
    return events;
}

/// An agent only reads a locked secret for a signed order.
std::vector<storage::Inspection> withoutLocked(Transaction &tx,
                                               std::vector<storage::Inspection> inspections)
{
    if (std::ranges::none_of(inspections, &storage::Inspection::mayBeLocked))
        return inspections;
    std::vector<domain::ScopeTarget> places;
    places.reserve(inspections.size());
    for (const storage::Inspection &inspection : inspections)
        places.push_back({.location = inspection.location, .storeId = inspection.storeId});
    const auto allLocks = storage::locks::listAtEach(tx, places);
    std::vector<storage::Inspection> unlocked;
    for (const auto &[inspection, locks] : std::views::zip(inspections, allLocks)) {
        if (!domain::lockingAgentOf(locks))
            unlocked.push_back(inspection);
    }
    return unlocked;
}

/// Like discovery_jobs::findInspections(), but omits locked secrets and those with an open job.
std::vector<storage::Inspection> findNewInspections(Transaction &tx, const QSet<QUuid> &secretIds,
                                                    std::chrono::milliseconds recent,
                                                    bool lacksValues)
{
    if (secretIds.isEmpty())
        return {};
    auto found = storage::discovery_jobs::findInspections(tx, secretIds, recent, lacksValues);
    std::erase_if(found, std::mem_fn(&storage::Inspection::isOpen));
    return withoutLocked(tx, std::move(found));
}

/// Returns the seconds to wait if the caller has no lookup left.
std::optional<int> takeLookup(Transaction &tx, const domain::Caller &caller)
{
    return storage::call_rates::take(tx, u"inspect:"_s + core::toText(caller.id),
                                     perCallerAndMinute);
}

/// Takes one lookup for `count` secrets. Returns the seconds to wait if that exceeds a limit.
std::optional<int> takeLookupOfMany(Transaction &tx, const domain::Caller &caller, int count)
{
    if (const auto wait = takeLookup(tx, caller))
        return wait;
    const QString subject = u"reread:"_s + core::toText(caller.id);
    const auto excess = storage::call_rates::spend(tx, subject, maxSecretsToReread, count) - 1min;
    if (excess <= 0s)
        return std::nullopt;
    // Refund them, because the transaction may still commit.
    (void)storage::call_rates::spend(tx, subject, maxSecretsToReread, -count);
    return static_cast<int>(std::chrono::ceil<std::chrono::seconds>(excess).count());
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
                                     const QUuid &secretId, bool lacksValues)
{
    const auto inspections = findNewInspections(tx, {secretId}, oncePerSecret, lacksValues);
    if (inspections.empty() || takeLookup(tx, caller))
        return std::nullopt;
    const auto events = queueInspections(tx, inspections);
    return events.empty() ? std::nullopt : std::optional(events.front());
}

core::Result<std::vector<AuditEvent>> askForValues(Transaction &tx, const domain::Caller &caller,
                                                   const QSet<QUuid> &secretIds)
{
    // An open job may have started too early to count, even if its claim isn't visible yet, so such
    // a secret gets a second one.
    const auto inspections =
        withoutLocked(tx, storage::discovery_jobs::findInspections(tx, secretIds, 0ms, true));
    if (const auto wait = takeLookupOfMany(tx, caller, static_cast<int>(inspections.size())))
        return core::failure(
            core::Error{.code = core::ErrorCode::RateLimited,
                        .message = u"You have looked up too many secrets. Try again in a minute."_s,
                        .retryAfterSeconds = *wait});
    return queueInspections(tx, inspections);
}

std::vector<AuditEvent> askForRecentValues(Transaction &tx, const domain::Caller &caller,
                                           const QSet<QUuid> &secretIds)
{
    const auto inspections = findNewInspections(tx, secretIds, oncePerSecret, true);
    if (inspections.empty() || takeLookupOfMany(tx, caller, static_cast<int>(inspections.size())))
        return {};
    return queueInspections(tx, inspections);
}

std::vector<AuditEvent> askForNewKeys(Transaction &tx, const QUuid &storeId,
                                      const QSet<QUuid> &secretIds)
{
    if (secretIds.isEmpty())
        return {};
    const auto requested = storage::discovery_jobs::listRequestedSecrets(tx, storeId);
    // No minimum interval applies here, because even a recent result was for a different version.
    auto inspections = findNewInspections(
        tx, secretIds & QSet<QUuid>(requested.begin(), requested.end()), 0ms, false);
    inspections.resize(std::min(inspections.size(), maxInspectionsPerListing));
    auto events = queueInspections(tx, inspections);
    for (AuditEvent &event : events)
        event.actor = u"system"_s;
    return events;
}

} // namespace sb::services
