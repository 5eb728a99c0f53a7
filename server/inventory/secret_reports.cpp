#include "server/inventory/secret_reports.h"

#include "server/agents/agent_targeting.h"
#include "server/agents/store_health.h"
#include "server/agents/store_link_repository.h"
#include "server/agents/store_reports.h"
#include "server/agents/store_repository.h"
#include "server/inventory/automatic_discovery.h"
#include "server/inventory/discovery_job_repository.h"
#include "server/inventory/discovery_limits.h"
#include "server/inventory/secret_identity_repository.h"
#include "server/inventory/secret_state_repository.h"
#include "server/platform/common/sentence_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <iterator>

#include <QJsonDocument>
#include <QLoggingCategory>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::SecretDifference;
using storage::Transaction;
using AuditEvents = std::vector<AuditEvent>;

namespace {

Q_LOGGING_CATEGORY(discoveryLog, "sb.discovery")

/// The maximum number of provisional rows to complete before storing a listing. The rest are left
/// to the sweeper.
constexpr int placesBeforeListing = 5000;

core::Failure outOfScope(const domain::DiscoveryReport &report, const QString &message)
{
    return failure(core::Error{.code = ErrorCode::OutOfScope,
                               .message = message,
                               .auditAction = u"discovery.upsert"_s,
                               .auditResource = u"cluster:"_s + report.clusterName});
}

/// Returns the store that the agent listed: the one that the agent reported under this name or,
/// failing that, the one that has this name on the server or no name on the agent. For an agent
/// that doesn't send `stores`, the listing itself reports the store.
Result<storage::ServedStore> listedStore(Transaction &tx, const domain::Caller &agent,
                                         const domain::DiscoveryReport &report, AuditEvents &events)
{
    using storage::ServedStore;
    const QString &name = report.clusterName;
    const auto scope = domain::agentScopeFromStored(
        QJsonDocument::fromJson(agent.agentScopeJson.toUtf8()).object());
    const bool isInScope =
        domain::mayServe(scope, agent.id,
                         {.provider = report.providerType,
                          .cluster = name.isEmpty() ? std::nullopt : std::optional(name)});
    auto served = storage::store_links::listServed(tx, agent.id, report.providerType);
    if (isInScope && !name.isEmpty() &&
        !std::ranges::contains(served, name, &ServedStore::reportedName)) {
        events = takeReportedStores(
            tx, agent.id, std::nullopt,
            domain::ReportedStore{.providerType = report.providerType, .name = name});
        served = storage::store_links::listServed(tx, agent.id, report.providerType);
    }
    auto found = std::ranges::find(served, name, &ServedStore::reportedName);
    if (found == served.end() && isInScope && !name.isEmpty())
        found = std::ranges::find_if(served, [&](const ServedStore &store) {
            return store.name == name || store.reportedName.isEmpty();
        });
    if (found != served.end())
        return *found;
    if (!isInScope)
        return outOfScope(report, u"This store and store type are outside the agent's scope."_s);
    if (name.isEmpty())
        return failure(ErrorCode::InvalidField,
                       u"must not be empty: this agent has not reported a store without a name"_s,
                       u"/cluster_name"_s);
    return outOfScope(
        report, u"This agent does not serve this store. Either the agent has not reported the "
                u"store, or the name is an alias for a store that the agent has never served."_s);
}

/// Drops labels that exceed the size limit, and returns the number of affected secrets. Rejecting
/// the report instead would let anyone who can label a secret stop the store's discoveries.
qint64 dropOversizedLabels(domain::DiscoveryReport &report)
{
    qint64 count = 0;
    for (domain::SecretSighting &item : report.items) {
        if (!domain::fitsLabelLimit(item.labels)) {
            item.labels = {};
            ++count;
        }
    }
    return count;
}

AuditEvent listingEvent(const domain::DiscoveryReport &report, qint64 oversizedLabels)
{
    QJsonObject metadata{{u"provider_type"_s, report.providerType},
                         {u"count"_s, static_cast<qint64>(report.items.size())}};
    if (!report.notListed.isEmpty())
        metadata.insert(u"not_listed"_s, static_cast<qint64>(report.notListed.size()));
    if (oversizedLabels > 0)
        metadata.insert(u"oversized_labels"_s, oversizedLabels);
    return {.action = u"discovery.upsert"_s,
            .resource = u"cluster:"_s + report.clusterName,
            .metadata = metadata};
}

AuditEvents noticeOutsideChanges(Transaction &tx, const std::vector<SecretDifference> &differences,
                                 const QUuid &jobId, const std::optional<QUuid> &ownRequestId = {})
{
    AuditEvents events;
    for (const SecretDifference &change :
         storage::secret_states::recordOutsideChanges(tx, differences, jobId, ownRequestId))
        events.push_back(
            {.action = u"secret.changed_outside"_s,
             .resource = secretResource(change.secretId),
             .metadata = {{u"kind"_s, change.kind}, {u"job_id"_s, core::toText(jobId)}},
             .actor = u"system"_s});
    return events;
}

QSet<QUuid> changedAmong(const std::vector<SecretDifference> &differences)
{
    QSet<QUuid> ids;
    for (const SecretDifference &difference : differences) {
        if (difference.kind == "changed"_L1)
            ids.insert(difference.secretId);
    }
    return ids;
}

/// Sets the mount that the listing is recorded under. A listing of the default mount must refer to
/// the same secrets as a request without a mount, so it gets the store's default mount, or none
/// while that's unknown. If the agent has a different default, that's the mount it listed, so we
/// use that.
void setMount(domain::DiscoveryReport &report, const api::Store &store, const QString &agentMount,
              const std::optional<storage::RunningDiscovery> &job)
{
    const bool isOfDefault = !report.providerConfig.contains("kvMount"_L1) ||
                             (job && !job->payload.providerConfig.value("kvMount"_L1).isString());
    if (isOfDefault && store.defaultMount.isEmpty())
        report.providerConfig.remove("kvMount"_L1);
    else if (!report.providerConfig.contains("kvMount"_L1))
        report.providerConfig.insert("kvMount"_L1,
                                     agentMount.isEmpty() ? store.defaultMount : agentMount);
}

void foldNames(domain::DiscoveryReport &report)
{
    for (domain::SecretSighting &item : report.items)
        item.secretRef = api::foldedName(report.providerType, item.secretRef);
    for (QString &name : report.notListed)
        name = api::foldedName(report.providerType, name);
}

std::optional<QString> mountOf(const domain::DiscoveryReport &report)
{
    const QString mount = report.providerConfig.value("kvMount"_L1).toString();
    return mount.isEmpty() ? std::nullopt : std::optional(mount);
}

/// Returns the folders that the listing was limited to, if any. Older Kubernetes agents may list
/// only some namespaces without reporting which, so we infer them from the listed secrets.
std::optional<QStringList> foldersOf(const domain::DiscoveryReport &report, bool reportsFolders)
{
    if (report.listedOnly || reportsFolders || report.providerType != "kubernetes"_L1)
        return report.listedOnly;
    QStringList namespaces;
    for (const domain::SecretSighting &item : report.items)
        namespaces.append(item.secretRef.section(u'/', 0, 0) + u'/');
    namespaces.removeDuplicates();
    return namespaces;
}

/// Records each place that the discovery covered. Returns the secrets that are missing from the
/// places that it listed completely.
std::vector<SecretDifference> finishDiscovery(Transaction &tx, storage::FinishedDiscovery finished,
                                              const std::vector<domain::DiscoveredPlace> &places)
{
    std::vector<SecretDifference> gone;
    const auto notListed = domain::notListedByPrefix(places, finished.notListed);
    for (const domain::DiscoveredPlace &place : places) {
        finished.place = place;
        finished.notListed = notListed.at(place.prefix);
        storage::secret_states::recordDiscovery(tx, finished);
        // A secret that a label filter leaves out may only have lost a label, and a listing without
        // a job may be one of several. In both cases, unlisted secrets are only marked as missing
        // after a while (see markStale).
        if (finished.startedAt && place.labels.isEmpty())
            std::ranges::move(storage::secret_states::markUnlisted(tx, finished),
                              std::back_inserter(gone));
    }
    return gone;
}

/// Returns the earliest time at which the agent may have started listing. nullopt means now.
std::optional<core::Timestamp> startOf(const std::vector<storage::RunningDiscovery> &running,
                                       const std::optional<QUuid> &claimId)
{
    if (!running.empty())
        return std::ranges::min(running, std::less(), &storage::RunningDiscovery::claimedAt)
            .claimedAt;
    // If the claim has already ended, we don't know when it started. Return the earliest possible
    // time, so that its listing can add secrets but not change known ones.
    return claimId ? std::optional(core::Timestamp{}) : std::nullopt;
}

/// Adds the listing from one post to those of the job's earlier posts. Fails if the combined
/// `listed_only` or `not_listed` is too large.
Result<void> addToJob(Transaction &tx, const QUuid &jobId, storage::Listing listing)
{
    const auto merged = [](QStringList earlier, const QStringList &more) {
        earlier.append(more);
        earlier.removeDuplicates();
        return earlier;
    };
    if (const auto earlier = storage::discovery_jobs::findListing(tx, jobId)) {
        listing.notListed = merged(earlier->notListed, listing.notListed);
        if (listing.listedOnly && earlier->listedOnly)
            listing.listedOnly = merged(*earlier->listedOnly, *listing.listedOnly);
    }
    auto fits =
        domain::checkPlaceTotals(listing.listedOnly.value_or(QStringList()), listing.notListed);
    if (fits)
        storage::discovery_jobs::addListing(tx, jobId, listing);
    return fits;
}

Result<Audited<std::map<QString, QUuid>>>
storeListing(Transaction &tx, const domain::CallContext &call, domain::DiscoveryReport &report,
             const std::optional<QUuid> &claimId, qint64 oversizedLabels)
{
    AuditEvents events;
    const auto served = listedStore(tx, call.actor, report, events);
    if (!served)
        return failure(served);
    // Lock the jobs before their store, in the same order as when a job ends.
    const auto running = storage::discovery_jobs::lockRunning(
        tx, call.actor.id, claimId, {.id = served->storeId, .providerType = report.providerType});
    const auto job = running.size() == 1 ? std::optional(running.front()) : std::nullopt;
    const auto store = storage::stores::lock(tx, served->storeId);
    if (!store)
        return failure(ErrorCode::Unavailable, u"The store was just merged. Try again."_s);
    report.clusterName = store->name;
    foldNames(report);
    events.push_back(listingEvent(report, oversizedLabels));
    setMount(report, *store, served->defaultMount, job);
    storage::secret_identity::completePlaces(tx, std::nullopt, placesBeforeListing);

    const auto sightings = domain::foldedByRef(report.items);
    auto taken = storage::secret_states::takeListing(tx, store->id, report, sightings,
                                                     startOf(running, claimId));
    storage::secret_states::excuse(tx, store->id, report);
    events.append_range(askForNewKeys(tx, store->id, changedAmong(taken.differences)));
    if (!running.empty())
        events.append_range(noticeOutsideChanges(tx, taken.differences, running.front().id));
    if (job) {
        const auto added =
            addToJob(tx, job->id,
                     {.storeId = store->id,
                      .kvMount = mountOf(report),
                      .counts = {{sightings.empty() ? QString() : sightings.front().secretRef,
                                  static_cast<qint64>(sightings.size())}},
                      .added = static_cast<int>(std::ranges::count(taken.differences, u"appeared"_s,
                                                                   &SecretDifference::kind)),
                      .notListed = report.notListed,
                      .listedOnly = foldersOf(report, job->reportsFolders)});
        if (!added)
            return failure(added);
    } else if (!claimId && running.empty()) {
        const api::JobPayload payload{.providerConfig = report.providerConfig};
        finishDiscovery(
            tx, {.store = *store, .kvMount = mountOf(report), .notListed = report.notListed},
            domain::placesOfDiscovery(payload, report.listedOnly));
        storage::stores::noteDiscovery(tx, store->id, true,
                                       domain::notListedText(report.notListed));
    }
    return Audited<std::map<QString, QUuid>>(std::move(taken.ids), std::move(events));
}

api::DiscoveryResult resultOf(const storage::Listing &listing, int missing)
{
    int found = 0;
    for (const QJsonValue count : listing.counts)
        found += count.toInt();
    QStringList sentences{u"Found %1"_s.arg(domain::countText(found, u"secret"_s)) +
                          (listing.added > 0 ? u", %1 of them new."_s.arg(listing.added) : u"."_s)};
    if (missing > 0)
        sentences.append(u"%1 %2 now missing."_s.arg(domain::countText(missing, u"secret"_s),
                                                     missing == 1 ? u"is"_s : u"are"_s));
    if (!listing.notListed.isEmpty())
        sentences.append(domain::notListedText(listing.notListed));
    return {.found = found,
            .added = listing.added,
            .missing = missing,
            .notListed = static_cast<int>(listing.notListed.size()),
            .text = sentences.join(u' ')};
}

/// Returns whether this is an automatic discovery of a mount other than the default. Its result
/// must neither set nor clear a failure of the store itself.
bool isForAdditionalMount(const api::Job &job, const api::JobPayload &payload,
                          const api::Store &store)
{
    return job.isAutomatic &&
           payload.providerConfig.value("kvMount"_L1).toString(store.defaultMount) !=
               store.defaultMount;
}

/// Records the outcome of a discovery in the store's status. `note` explains why it failed, or what
/// it left out.
void noteOutcome(Transaction &tx, const api::Job &job, const api::JobPayload &payload,
                 const api::Store &store, bool hasSucceeded, const QString &note)
{
    if (isForAdditionalMount(job, payload, store))
        return;
    const bool isForFolder = job.isAutomatic && payload.scope;
    if (!isForFolder && (hasSucceeded || !job.isAutomatic))
        return storage::stores::noteDiscovery(tx, store.id, hasSucceeded, note);
    const storage::FolderDiscoveries folders =
        storage::stores::countFolderDiscoveries(tx, store.id);
    // If the mount is no longer discovered folder by folder, keep the result of the root's
    // discovery.
    if (isForFolder && folders.total == 0)
        return;
    if (hasSucceeded)
        storage::stores::noteDiscovery(
            tx, store.id, true,
            u"%1 %2"_s.arg(domain::foldersOnlyNote(), domain::notListedText(folders.notListed))
                .trimmed());
    else if (folders.failed == folders.total)
        storage::stores::noteDiscovery(tx, store.id, false, note);
}

AuditEvents endDiscovery(Transaction &tx, const api::Job &job, const JobReport &report)
{
    const api::JobPayload payload = api::jobPayloadFrom(job.payload).value();
    if (!report.hasSucceeded) {
        const auto storeId = storage::discovery_jobs::findStore(tx, job.id);
        const auto store = storeId ? storage::stores::lock(tx, *storeId) : std::nullopt;
        if (store)
            noteOutcome(tx, job, payload, *store, false, domain::failedDiscoveryNote(report.error));
        return {};
    }
    const auto listing = storage::discovery_jobs::findListing(tx, job.id);
    const auto store = listing ? storage::stores::lock(tx, listing->storeId) : std::nullopt;
    if (!store)
        return {};
    const auto gone = finishDiscovery(tx,
                                      {.store = *store,
                                       .kvMount = listing->kvMount,
                                       .notListed = listing->notListed,
                                       .startedAt = listing->startedAt},
                                      domain::placesOfDiscovery(payload, listing->listedOnly));
    noteOutcome(tx, job, payload, *store, true, domain::notListedText(listing->notListed));
    storage::discovery_jobs::setResult(tx, job.id,
                                       resultOf(*listing, static_cast<int>(gone.size())));
    AuditEvents events = noticeOutsideChanges(tx, gone, job.id);
    if (!gone.empty())
        events.push_back({.action = u"discovery.missing"_s,
                          .resource = u"cluster:"_s + store->name,
                          .metadata = {{u"provider_type"_s, store->providerType},
                                       {u"count"_s, static_cast<qint64>(gone.size())}}});
    return events;
}

} // namespace

QString secretResource(const QUuid &id)
{
    return u"secret:"_s + core::toText(id);
}

Result<std::vector<QUuid>> takeListing(const UnitOfWork &unitOfWork,
                                       const domain::CallContext &call,
                                       domain::DiscoveryReport report,
                                       const std::optional<QUuid> &claimId)
{
    const QString sentName = report.clusterName;
    const qint64 oversizedLabels = dropOversizedLabels(report);
    const auto idsByRef = unitOfWork.write(call, [&](Transaction &tx) {
        // If the transaction is being retried, the previous attempt replaced this with the store's
        // own name.
        report.clusterName = sentName;
        return storeListing(tx, call, report, claimId, oversizedLabels);
    });
    if (!idsByRef)
        return failure(idsByRef);
    if (oversizedLabels > 0)
        qCWarning(discoveryLog,
                  "Ignored the labels of %s in the store “%s”, because they exceed 64 KiB. "
                  "Request ID: %s",
                  qUtf8Printable(domain::countText(oversizedLabels, u"secret"_s)),
                  qUtf8Printable(report.clusterName), qUtf8Printable(call.requestId));
    std::vector<QUuid> ids;
    ids.reserve(report.items.size());
    for (const domain::SecretSighting &item : report.items)
        ids.push_back(idsByRef->at(item.secretRef));
    return ids;
}

TakenPatch takeExecutedPatch(Transaction &tx, const api::Job &job, const JobReport &report)
{
    const auto taken = storage::secret_states::takeWrite(
        tx, job.requestId.value(), report.after.value_or(domain::SecretState()),
        {.before = report.before,
         .mayHaveBeenDeleted = report.mayHaveBeenDeleted,
         .claimedAt = job.claimedAt});
    return {.events = noticeOutsideChanges(tx, taken.differences, job.id, job.requestId),
            .replacedDates = taken.replacedDates};
}

AuditEvents takeJobReport(Transaction &tx, const api::Job &job, const JobReport &report)
{
    if (!job.secretId)
        return job.type == api::JobType::Discover ? endDiscovery(tx, job, report) : AuditEvents();
    // If the claim has lapsed, we don't know when the agent started, so we ignore the report.
    if (!report.after || !job.claimedAt)
        return {};
    using Kind = domain::SecretReport::Kind;
    const domain::SecretState &seen = *report.after;
    const QString known = job.type == api::JobType::Discover
                              ? api::jobPayloadFrom(job.payload).value().knownVersion
                              : QString();
    const bool onlyConfirms = !known.isEmpty() && seen.exists && seen.version == known &&
                              !seen.keys && !seen.versionCreatedAt;
    const domain::SecretReport secretReport{.kind = onlyConfirms ? Kind::Confirmation : Kind::Read,
                                            .seen = seen,
                                            .startedAt = job.claimedAt};
    return noticeOutsideChanges(
        tx, storage::secret_states::takeReport(tx, *job.secretId, secretReport), job.id);
}

AuditEvents takeLoss(Transaction &tx, const api::Job &job)
{
    const auto differences = storage::secret_states::takeReport(
        tx, job.secretId.value(),
        {.kind = domain::SecretReport::Kind::Loss, .seen = {.exists = false}});
    return noticeOutsideChanges(tx, differences, job.id, job.requestId);
}

} // namespace sb::services
