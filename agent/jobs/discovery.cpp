#include "agent/jobs/discovery.h"

#include "agent/jobs/job_work.h"
#include "agent/providers/retry.h"

#include <algorithm>

#include <QUrl>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::ApiCallback;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

struct Wanted
{
    Provider *provider = nullptr;
    /// Name under which the server lists the secrets. May be empty.
    QString clusterName = {};
    QString providerType = {};
    ListTarget target = {};
    /// A secret must have all of these labels.
    QJsonObject labels = {};
};

Result<Wanted> wantedFrom(const JobTools &tools, const api::JobPayload &payload)
{
    Wanted wanted{.providerType = payload.providerType,
                  .target = {.config = payload.providerConfig, .scope = payload.scope},
                  .labels = payload.labels};
    if (wanted.providerType.isEmpty())
        return invalidJob(u"target_provider_type is required"_s);
    if (std::any_of(wanted.labels.begin(), wanted.labels.end(),
                    [](const QJsonValue &value) { return !value.isString(); }))
        return invalidJob(u"label_selector must be an object with string values"_s);
    const QString &cluster = payload.clusterName;
    const auto store = findStore(tools.stores, wanted.providerType, cluster);
    if (store == tools.stores.end())
        return noStore(tools.stores, wanted.providerType, cluster);
    wanted.provider = store->second.provider.get();
    wanted.clusterName = store->second.cluster;
    return wanted;
}

bool hasLabels(const ListedSecret &secret, const QJsonObject &labels)
{
    for (auto label = labels.begin(); label != labels.end(); ++label) {
        if (secret.labels.value(label.key()) != label.value())
            return false;
    }
    return true;
}

/// Turns the name of a skipped place into one that the server accepts. Valid parent folders stay
/// unchanged, so that the place still counts as a gap wherever those folders are monitored.
QString reportablePlace(const QString &ref)
{
    // Each UTF-16 code unit takes up to three bytes in UTF-8.
    constexpr qsizetype maxUnits = 300;
    if (isListable(ref))
        return ref;
    QStringList parts = ref.split(u'/');
    for (QString &part : parts) {
        if (!isListable(part))
            part = QString::fromLatin1(QUrl::toPercentEncoding(part));
    }
    const QString place = parts.join(u'/');
    if (isListable(place))
        return place;
    const bool splitsPair = place.size() > maxUnits && place[maxUnits].isLowSurrogate();
    return place.left(splitsPair ? maxUnits - 1 : maxUnits) + u'…';
}

QByteArray itemOf(const ListedSecret &secret)
{
    return client::AgentApi::seenSecretJson(
        {.secretRef = secret.secretRef,
         .labels = secret.labels,
         .version = secret.version,
         .createdAt = reportableTime(secret.createdAt),
         .updatedAt = reportableTime(secret.updatedAt),
         .expiresAt = reportableTime(secret.expiresAt),
         .versionCreatedAt = reportableTime(secret.versionCreatedAt),
         .isUnreadable = secret.isUnreadable});
}

/// Splits a report into parts that each fit in one request. This is safe because the server marks a
/// secret as missing based on when it was last reported, so one part says nothing about the secrets
/// in other parts.
std::vector<client::SeenSecrets> partsOf(const Wanted &wanted, const QByteArrayList &items,
                                         const QStringList &notListed)
{
    const client::SeenSecrets empty{.clusterName = wanted.clusterName,
                                    .providerType = wanted.providerType,
                                    .providerConfig = wanted.target.config,
                                    .listedOnly = wanted.provider->listedOnly(wanted.target)};
    std::vector parts{empty};
    qsizetype bytes = 0;
    const auto partWithRoom = [&](qsizetype size) -> client::SeenSecrets & {
        if (bytes > 0 && bytes + size > maxPartBytes) {
            parts.push_back(empty);
            bytes = 0;
        }
        bytes += size + 1;
        return parts.back();
    };
    for (const QByteArray &item : items)
        partWithRoom(item.size()).items.append(item);
    // Assume the worst-case JSON size: two quotes, and a backslash before every byte.
    for (const QString &ref : notListed)
        partWithRoom(2 * ref.toUtf8().size() + 2).notListed.append(ref);
    return parts;
}

Result<void> report(const JobTools &tools, const client::JobClaim &claim,
                    const client::SeenSecrets &seen, const std::stop_token &stop)
{
    // A repeated report changes nothing, so a retry is safe.
    const auto posted =
        callWithRetry<void>(tools.random, stop, [&](QObject *context, ApiCallback<void> callback) {
            tools.api.postSecrets(claim, seen, context, std::move(callback));
        });
    if (posted)
        return {};
    return failure(ErrorCode::Unavailable,
                   u"Could not report the secrets to the server. "_s + posted.error().toText());
}

} // namespace

Result<JobResult> discover(const JobTools &tools, const ParsedJob &job, const std::stop_token &stop)
{
    auto wanted = wantedFrom(tools, job.payload);
    if (!wanted)
        return failure(wanted);
    QStringList notListed;
    QStringList reasons;
    wanted->target.leaveOut = [&](const QString &ref, const QString &why) {
        notListed.append(reportablePlace(ref));
        reasons.append(u"%1 (%2)"_s.arg(notListed.back(), why));
    };
    const auto listed = retryProvider<std::vector<ListedSecret>>(tools.random, stop, [&] {
        notListed.clear();
        reasons.clear();
        return wanted->provider->list(wanted->target, stop);
    });
    if (!listed)
        return explained(u"Could not list the secrets."_s, listed.error());
    QByteArrayList items;
    for (const ListedSecret &secret : *listed) {
        if (!hasLabels(secret, wanted->labels))
            continue;
        if (isListable(secret.secretRef))
            items.append(itemOf(secret));
        else
            wanted->target.leaveOut(secret.secretRef, invalidName.toString());
    }
    for (const client::SeenSecrets &part : partsOf(*wanted, items, notListed)) {
        if (const auto reported = report(tools, job.claim, part, stop); !reported)
            return failure(reported);
    }
    const qsizetype found = items.size();
    QString note = found == 1 ? u"1 secret found."_s : u"%1 secrets found."_s.arg(found);
    if (!reasons.isEmpty())
        note += u' ' + noteOf(u"Not listed"_s, reasons);
    return JobResult{.note = note};
}

bool isInspection(const ParsedJob &job)
{
    return job.jobType == "discover"_L1 && !job.payload.inspectedRef.isEmpty();
}

Result<JobResult> inspect(const JobTools &tools, const ParsedJob &job, JobState &state,
                          const std::stop_token &stop)
{
    // The server shouldn't send inspections to an agent that doesn't report key names, but we don't
    // rely on that.
    if (!tools.reportsKeyNames)
        return failure(
            ErrorCode::InvalidValue,
            u"This agent is configured not to report key names (SB_REPORT_KEY_NAMES)."_s);
    const auto wanted = wantedFrom(tools, job.payload);
    if (!wanted)
        return failure(wanted);
    const Work work{.target = {.jobId = job.claim.jobId,
                               .secretRef = job.payload.inspectedRef,
                               .config = wanted->target.config},
                    .provider = wanted->provider,
                    .latest = latestVersionIn(job.payload),
                    .plainKeys = job.payload.plainKeys};
    // Confirming a version also confirms its plain values, which the lock file may now withhold.
    if (const QString &known = job.payload.knownVersion;
        !known.isEmpty() && (work.plainKeys.isEmpty() || tools.mayReportValues())) {
        const auto isKnown = retryProvider<bool>(tools.random, stop, [&] {
            return work.provider->isAtVersion(work.target, known, stop);
        });
        if (!isKnown)
            return explained(u"Could not read the secret."_s, isKnown.error());
        if (*isKnown)
            return JobResult{.secret = client::SecretState{.exists = true, .version = known}};
    }
    if (const auto stored = readTarget(tools, work, state, stop); !stored)
        return explained(u"Could not read the secret."_s, stored.error());
    return JobResult{.secret = state.lastRead};
}

} // namespace sb::agent
