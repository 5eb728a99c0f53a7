#include "agent/jobs/job_work.h"

#include "agent/providers/retry.h"
#include "shared/api/provider_types.h"
#include "shared/api/replica_lag.h"
#include "shared/api/store_rules.h"
#include "shared/checks/plain_settings.h"
#include "shared/contract/limits.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::ApiCallback;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Returns the secret's state for a report. It must agree with listings on whether the secret
/// exists, or the server would mistake the difference for an outside change.
std::optional<client::SecretState> stateOfRead(const JobTools &tools, const Work &work,
                                               const StoredSecret &stored)
{
    if (stored.isUnlisted)
        return std::nullopt;
    if (stored.exists)
        return stateOf(tools, work, stored, stored.content, stored.shownVersion, stored.times);
    client::SecretState state{.exists = stored.isOnlyName};
    if (stored.isOnlyName && tools.reportsKeyNames)
        state.keys = QStringList();
    return state;
}

/// Returns the values of `keys` in a secret with this outline. Returns none for binary content, and
/// for malformed JSON, which can hold keys that aren't listed.
std::vector<Bundle::Value> textValuesOf(const QStringList &keys, const StoredSecret &before,
                                        const core::SecretBytes &content, const Outline &outline)
{
    std::vector<Bundle::Value> values;
    if (outline.form == "keys"_L1) {
        const auto bundle =
            outline.bytes ? Bundle::parse(*outline.bytes) : Bundle::parse(content, before.values);
        if (bundle)
            values = bundle->values(keys);
    } else if (outline.form == "text"_L1 && outline.bytes && outline.jsonError.isEmpty()) {
        values.push_back(
            {.key = api::keyOfPlainSecret.toString(), .bytes = outline.bytes->clone()});
    }
    return values;
}

/// Returns the secret's listed keys, each with its value unless that stays hidden.
std::map<QString, std::optional<api::PlainValue>>
plainValuesOf(const JobTools &tools, const Work &work, const StoredSecret &before,
              const core::SecretBytes &content, const Outline &outline)
{
    std::map<QString, std::optional<api::PlainValue>> reported;
    QStringList listed;
    for (const QString &key : outline.keys) {
        if (checks::isListedKey(work.plainKeys, key, work.target.secretRef,
                                outline.form != "keys"_L1)) {
            listed.append(key);
            reported.emplace(key, std::nullopt);
        }
    }
    if (listed.isEmpty() || !tools.mayReportValues())
        return reported;
    const api::ValueType stringType =
        before.exists ? before.stringType
                      : work.target.unencryptedType.value_or(api::ValueType::String);
    for (const Bundle::Value &value : textValuesOf(listed, before, content, outline)) {
        const api::ValueType type = value.type.value_or(api::ValueType::String);
        reported.at(value.key) = checks::plainValueOf(
            value.bytes.view(), type == api::ValueType::String ? stringType : type);
    }
    return reported;
}

/// Returns whether to read the secret again, because a replica may not have the latest version yet.
bool mayCatchUp(const Work &work, const StoredSecret &stored)
{
    if (!isBehind(work, stored) ||
        BootClock::now() > work.startedAt + std::chrono::seconds(api::maxReplicaLagSeconds))
        return false;
    // A secret without any version was almost certainly deleted, unless we have just written it.
    const auto &writtenAt = work.latest.value().writtenAt;
    return stored.shownVersion.toLongLong() > 0 ||
           (writtenAt &&
            core::SystemClock().now() < writtenAt->plusSeconds(api::maxReplicaLagSeconds));
}

/// Tells the store what the types of a patch's values mean for the secret as a whole.
Result<void> addValueTypes(Target &target, const api::JobPayload &payload)
{
    for (const api::WrapOfKey &wrap : payload.wraps.value_or(std::vector<api::WrapOfKey>())) {
        if (!wrap.type)
            continue;
        if (!wrap.type->isKnown())
            return invalidJob(
                u"the value for %1 has an unknown type"_s.arg(core::quoted(wrap.key)));
        const api::ValueType type = *wrap.type;
        target.hasNonStringValues = target.hasNonStringValues || !api::isString(type);
        if (api::isUnencrypted(type))
            target.unencryptedType = type;
    }
    return {};
}

} // namespace

std::optional<api::LatestVersion> latestVersionIn(const api::JobPayload &payload)
{
    return api::factsOf(payload.providerType).hasNumberedVersions ? payload.latestVersion
                                                                  : std::nullopt;
}

bool isBehind(const Work &work, const StoredSecret &secret)
{
    if (!work.latest || secret.shownVersion.toLongLong() >= work.latest->version.toLongLong())
        return false;
    const auto &createdAt = (secret.kept ? secret.kept->times : secret.times).createdAt;
    const auto &latestAt =
        work.latest->versionCreatedAt ? work.latest->versionCreatedAt : work.latest->writtenAt;
    return !createdAt || !latestAt || *createdAt <= *latestAt;
}

bool areTimesOfOneVersion(const api::ProviderType &store, const std::optional<core::Timestamp> &one,
                          const std::optional<core::Timestamp> &other)
{
    return store.hasUniqueVersions || !one || !other ||
           std::abs(one->micros - other->micros) <= store.versionTimeSlackSeconds * 1'000'000;
}

Result<Work> workFrom(const JobTools &tools, const ParsedJob &job)
{
    const api::JobPayload &payload = job.payload;
    const QString &type = payload.providerType;
    if (type.isEmpty() || payload.secretRef.isEmpty() || payload.requestId.isNull())
        return invalidJob(u"request_id, target_provider_type and target_secret_ref are required"_s);
    Work work{.requestId = payload.requestId,
              .target = {.jobId = tools.order ? tools.order->jobId() : job.claim.jobId,
                         .secretRef = payload.secretRef,
                         .config = payload.providerConfig,
                         .hasGeneratedValues = !payload.generatedValues.isEmpty(),
                         .holdsClaim = tools.holdsClaim,
                         .dueAt = payload.dueAt,
                         .restoredVersion = payload.undo ? payload.undo->versionBefore : QString()},
              .keys = payload.keys.value_or(QStringList()),
              .latest = latestVersionIn(payload),
              .plainKeys = payload.plainKeys};
    if (job.jobType == "patch"_L1)
        work.target.patchedKeys = work.keys;
    work.target.isWhole = work.keys.size() == 1 && api::isValueKey(type, work.keys.front());
    if (const auto typed = addValueTypes(work.target, payload); !typed)
        return failure(typed);
    const auto store = findStore(tools.stores, type, payload.clusterName);
    if (store == tools.stores.end())
        return noStore(tools.stores, type, payload.clusterName);
    work.provider = store->second.provider.get();
    return work;
}

core::Failure invalidJob(const QString &fault)
{
    return failure(ErrorCode::InvalidValue, u"The job is not valid: %1."_s.arg(fault));
}

core::Failure stopped()
{
    return failure(ErrorCode::Unavailable, u"The agent was stopped."_s);
}

core::Failure noStore(const Stores &stores, const QString &type, const QString &cluster)
{
    const bool isServed = std::any_of(stores.begin(), stores.end(),
                                      [&](const auto &store) { return store.second.type == type; });
    if (!isServed)
        return failure(ErrorCode::InvalidValue,
                       u"This agent does not serve stores of type %1."_s.arg(type));
    if (cluster.isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"This agent has more than one %1 store. Specify the store."_s.arg(type));
    return failure(ErrorCode::InvalidValue,
                   u"This agent has no %2 store named %1."_s.arg(core::quoted(cluster), type));
}

std::optional<QStringList> reportableKeys(QStringList keys)
{
    // 253 characters of up to two UTF-16 code units each.
    constexpr qsizetype maxKeyLength = 506;
    // Three lists of this size stay below 1 MiB as JSON, which is nginx's default limit.
    constexpr qsizetype maxNameBytes = 200 * 1024;
    if (static_cast<std::size_t>(keys.size()) > contract::maxKeysOfRead)
        return std::nullopt;
    const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
    qsizetype bytes = 0;
    for (QString &key : keys) {
        if (key.size() > maxKeyLength || std::any_of(key.cbegin(), key.cend(), isControl))
            key.clear();
        bytes += key.toUtf8().size();
    }
    return bytes <= maxNameBytes ? std::optional(std::move(keys)) : std::nullopt;
}

client::SecretState stateOf(const JobTools &tools, const Work &work, const StoredSecret &before,
                            const core::SecretBytes &content, const QString &version,
                            const VersionTimes &times)
{
    client::SecretState state{.exists = true,
                              .version = version,
                              .versionCreatedAt = reportableTime(times.createdAt),
                              .updatedAt = reportableTime(times.updatedAt),
                              .expiresAt = reportableTime(times.expiresAt)};
    if (auto outline = work.provider->outlineOf(work.target, before, content)) {
        state.form = outline->form;
        if (tools.reportsKeyNames) {
            if (!tools.order && !work.plainKeys.isEmpty())
                state.plainValues = plainValuesOf(tools, work, before, content, *outline);
            state.keys = reportableKeys(std::move(outline->keys));
            state.jsonError = outline->jsonError;
        }
    }
    return state;
}

Result<StoredSecret> readTarget(const JobTools &tools, const Work &work, JobState &state,
                                const std::stop_token &stop)
{
    const auto read = [&] {
        return retryProvider<StoredSecret>(tools.random, stop,
                                           [&] { return work.provider->read(work.target, stop); });
    };
    auto stored = read();
    client::Backoff backoff(
        tools.random, {.first = std::chrono::milliseconds(50), .max = std::chrono::seconds(3)});
    while (stored && mayCatchUp(work, *stored))
        stored = client::pauseFor(backoff.next(), stop) ? read() : Result<StoredSecret>(stopped());
    if (const auto allowed = stored ? tools.checkAllowed() : Result<void>(); !allowed)
        stored = failure(allowed);
    state.lastRead = stored ? stateOfRead(tools, work, *stored) : std::nullopt;
    return stored;
}

Result<void> recordWrite(const JobTools &tools, const ParsedJob &job,
                         const client::WriteRecord &write, const std::stop_token &stop)
{
    const auto recorded =
        callWithRetry<void>(tools.random, stop, [&](QObject *context, ApiCallback<void> done) {
            tools.api.recordWrite(job.claim, write, context, std::move(done));
        });
    if (!recorded)
        return writeRefusal(u"Could not record the secret's version."_s, recorded.error());
    return {};
}

core::Failure writeRefusal(const QString &what, const client::ApiError &error)
{
    // The secret existed when the approvers or an earlier claim saw it, but it is gone now.
    if (error.error.code == ErrorCode::WrongState)
        return failure(ErrorCode::InvalidValue, error.error.message);
    return serverRefusal(what, client::ApiResult<void>(std::unexpected(error)));
}

} // namespace sb::agent
