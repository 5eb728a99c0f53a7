#include "agent/jobs/newer_values.h"

#include "agent/providers/retry.h"
#include "shared/api/provider_types.h"
#include "shared/core/quoted_list.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

namespace {

/// A version of the secret, or nullopt if the store can't provide it.
using Earlier = Result<std::optional<StoredSecret>>;

std::optional<core::Timestamp> writeTimeOf(const StoredSecret &secret)
{
    return secret.times.createdAt ? secret.times.createdAt : secret.times.updatedAt;
}

std::optional<Bundle> keysOf(const StoredSecret &secret)
{
    if (!secret.exists)
        return Bundle(secret.values);
    auto bundle = Bundle::parse(secret.content, secret.values);
    return bundle ? std::optional(std::move(*bundle)) : std::nullopt;
}

/// Finds the version that a job's keys must still match.
class BaseLookup
{
public:
    BaseLookup(const JobTools &tools, const Work &work, const api::ProviderType &store,
               const api::BaseVersion &base, const std::stop_token &stop)
        : m_tools(tools), m_work(work), m_store(store), m_base(base), m_stop(stop)
    {}

    /// Returns whether the secret is unchanged since the submission, as far as anyone can tell.
    [[nodiscard]] bool isCurrent(const StoredSecret &now) const
    {
        if (!m_base.version.isEmpty() && isBase(now.shownVersion, now.times))
            return true;
        if (isRolledBack(now))
            return false;
        const auto writtenAt = writeTimeOf(now);
        return m_base.submittedAt &&
               (writtenAt ? *writtenAt <= *m_base.submittedAt : !m_base.exists.has_value());
    }

    [[nodiscard]] Earlier find(const StoredSecret &now) const
    {
        if (m_base.submittedAt && m_store.hasNumberedVersions && !isRolledBack(now)) {
            if (auto found = findByTime(now.shownVersion.toLongLong()); !found || *found)
                return found;
        }
        if (m_base.exists == false)
            return StoredSecret{.values = now.values};
        if (m_base.version.isEmpty() || !m_store.keepsVersions)
            return std::nullopt;
        auto found = read(m_base.version);
        // A recreated secret reuses version numbers.
        return found && *found && !isBase(m_base.version, (*found)->times) ? Earlier(std::nullopt)
                                                                           : std::move(found);
    }

private:
    /// After a rollback, a version's time doesn't say when it became current.
    [[nodiscard]] bool isRolledBack(const StoredSecret &now) const
    {
        return now.times.createdAt && now.times.createdAt < m_base.versionCreatedAt;
    }

    [[nodiscard]] bool isBase(const QString &version, const VersionTimes &times) const
    {
        return version == m_base.version &&
               areTimesOfOneVersion(m_store, times.createdAt, m_base.versionCreatedAt);
    }

    [[nodiscard]] Earlier read(const QString &version) const
    {
        auto stored = retryProvider<StoredSecret>(m_tools.random, m_stop, [&] {
            return m_work.provider->readEarlier(m_work.target, {.name = version, .needsTime = true},
                                                m_stop);
        });
        if (stored)
            return std::move(*stored);
        // Any other error is final, such as a version that the store no longer has.
        return isTrouble(stored.error()) || m_stop.stop_requested() ? Earlier(failure(stored))
                                                                    : Earlier(std::nullopt);
    }

    /// Goes back from the version `newest` to the one that was current at the submission.
    [[nodiscard]] Earlier findByTime(qint64 newest) const
    {
        constexpr qint64 maxVersions = 100;
        for (qint64 number = newest - 1; number >= newest - maxVersions; --number) {
            // If the server knew an older secret, this one has replaced it.
            if (number < 1)
                return m_base.exists == true ? Earlier(std::nullopt) : Earlier(StoredSecret());
            auto found = read(QString::number(number));
            if (!found)
                return found;
            if (!*found || !(*found)->times.createdAt)
                break;
            if ((*found)->times.createdAt <= m_base.submittedAt)
                return found;
        }
        return std::nullopt;
    }

    const JobTools &m_tools;
    const Work &m_work;
    const api::ProviderType &m_store;
    const api::BaseVersion &m_base;
    const std::stop_token &m_stop;
};

/// Returns those of `keys` that don't have their new value yet.
QStringList changingKeys(const Bundle &held, const std::vector<NewValue> &values,
                         const QStringList &keys)
{
    QStringList changing;
    for (const NewValue &value : values) {
        if (keys.contains(value.key) &&
            !(value.asIn ? held.holdsAsIn(*value.asIn, value.key)
                         : held.holds(value.key, value.bytes, value.type)))
            changing.append(value.key);
    }
    return changing;
}

/// `keys` is empty if it's unknown which ones changed.
core::Failure newerValueError(const ParsedJob &job, const Work &work, const StoredSecret &now,
                              const QStringList &keys)
{
    const auto time = reportableTime(writeTimeOf(now));
    return failure(
        core::ErrorCode::InvalidValue,
        u"Nothing was written, because someone changed %1 in the store after the request was "
        u"submitted. %2To overwrite the newer value, %3 again."_s.arg(
            keys.isEmpty() || work.target.isWhole ? u"the secret"_s : core::quotedList(keys),
            time ? u"The secret was last changed at %1. "_s.arg(
                       QLatin1StringView(core::toTextTs(*time)))
                 : QString(),
            job.payload.undo ? u"undo the original change"_s : u"request the change"_s));
}

} // namespace

Result<void> checkAgainstBases(const JobTools &tools, const ParsedJob &job, const Work &work,
                               const std::vector<NewValue> &values, const StoredSecret &now,
                               const StoredSecret *checked, const std::stop_token &stop)
{
    // The server refuses the write if a secret that it knew has been deleted.
    if (!job.payload.bases || !now.exists)
        return {};
    const auto held = Bundle::parse(now.content, now.values);
    if (!held)
        return explained(u"Could not read the secret."_s, held.error());
    QStringList newer;
    for (const api::BaseVersion &base : *job.payload.bases) {
        const QStringList changing = changingKeys(*held, values, base.keys);
        const BaseLookup lookup(tools, work, api::factsOf(job.payload.providerType), base, stop);
        if (changing.empty() || lookup.isCurrent(now))
            continue;
        const Earlier found = lookup.find(now);
        if (!found)
            return explained(u"Could not read the secret's earlier version."_s, found.error());
        const StoredSecret *earlier = *found ? &**found : checked;
        const auto before = earlier ? keysOf(*earlier) : std::nullopt;
        if (!before)
            return newerValueError(job, work, now, {});
        for (const QString &key : changing) {
            if (!held->holdsAsIn(*before, key))
                newer.append(key);
        }
    }
    return newer.isEmpty() ? Result<void>() : newerValueError(job, work, now, newer);
}

bool isAtBases(const JobTools &tools, const ParsedJob &job, const Work &work,
               const StoredSecret &now, const std::stop_token &stop)
{
    if (!job.payload.bases || !now.exists)
        return true;
    return std::ranges::all_of(*job.payload.bases, [&](const api::BaseVersion &base) {
        return BaseLookup(tools, work, api::factsOf(job.payload.providerType), base, stop)
            .isCurrent(now);
    });
}

} // namespace sb::agent
