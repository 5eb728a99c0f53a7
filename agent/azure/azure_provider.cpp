#include "agent/azure/azure_provider.h"

#include "agent/providers/retry.h"
#include "shared/codec/object_members.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "shared/process/json_log.h"

#include <algorithm>
#include <span>

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString jobTag = u"secret-broker-job"_s;
constexpr qsizetype maxAzureTags = 15;
constexpr std::size_t maxComparedVersions = 1000;

const QString versionsUnlisted =
    u"The agent is not allowed to list versions, or the secret has more than 1,000 versions."_s;
const QString unclearRaceNote =
    u"Someone else wrote to the secret at about the same time, and Azure does not report which "
    u"write came first. One of the changes may have been lost. Check the secret's versions."_s;

/// Returns the value of the job's tag. It includes the version being replaced, because other tools
/// copy tags to later versions.
QString jobMarkOf(const Target &target, const QString &version)
{
    return (target.jobId.toString(QUuid::WithoutBraces) + u' ' + version).trimmed();
}

QJsonObject withoutJobTag(QJsonObject tags)
{
    tags.remove(jobTag);
    return tags;
}

std::optional<core::Timestamp> azureTime(qint64 seconds)
{
    return seconds > 0 ? std::optional(core::Timestamp{}.plusSeconds(seconds)) : std::nullopt;
}

VersionTimes azureTimesOf(const AzureVersion &version)
{
    return {.createdAt = azureTime(version.created), .expiresAt = azureTime(version.expires)};
}

const AzureVersion *findVersion(const std::vector<AzureVersion> &versions, const QString &version)
{
    const auto found = std::ranges::find(versions, version, &AzureVersion::version);
    return found == versions.end() ? nullptr : &*found;
}

/// Returns the newest version, or null if the list is empty or several versions tie for newest.
const AzureVersion *onlyNewest(const std::vector<AzureVersion> &versions)
{
    const auto newest = std::ranges::max_element(versions, {}, &AzureVersion::created);
    const bool isAlone = newest != versions.end() &&
                         std::ranges::count(versions, newest->created, &AzureVersion::created) == 1;
    return isAlone ? &*newest : nullptr;
}

/// Works out whether `own` replaced another writer's version. `others` were created after the
/// version that the agent read, and some may be newer than `own`. If `current` differs from `own`,
/// it isn't necessarily newer, because Azure doesn't guarantee up-to-date reads.
WriteRace writeRaceOf(const AzureVersion &own, std::vector<AzureVersion> others,
                      const QString &current)
{
    std::erase_if(others, [&](const AzureVersion &other) {
        return other.version == own.version || other.created > own.created;
    });
    if (others.empty())
        return {};
    const AzureVersion *last = onlyNewest(others);
    if (last && (current == own.version || last->created < own.created))
        return {.replaced = last->version};
    return {.note = unclearRaceNote};
}

/// Prepares the next version. Azure carries nothing over from the previous one, so we copy the
/// content type and tags.
AzureVersion nextVersionOf(const AzureVersion &current, const QString &mark)
{
    AzureVersion next{.name = current.name,
                      .contentType = current.contentType,
                      .tags = withoutJobTag(current.tags)};
    if (next.tags.size() < maxAzureTags)
        next.tags.insert(jobTag, mark);
    return next;
}

/// True if the patch sets every key in the new content.
bool isAllNew(const Target &target, const core::SecretBytes &bytes)
{
    if (target.isWhole)
        return true;
    const auto members = codec::membersOf(viewOf(bytes));
    return members && !members->empty() &&
           std::ranges::all_of(*members, [&](const codec::ObjectMember &member) {
               return target.patchedKeys.contains(member.name);
           });
}

/// Returns the lifetime in seconds that the current value was originally given, or 0 for no limit.
/// It counts from the first version with this expiry, because later versions may have copied it.
qint64 lifetimeOf(const AzureVersion &current, std::span<const AzureVersion> versions,
                  std::chrono::seconds newSecretsValid)
{
    qint64 since = current.created;
    for (const AzureVersion &each : versions) {
        if (each.expires == current.expires)
            since = std::min(since, each.created);
    }
    if (current.expires > since)
        return current.expires - since;
    return current.version.isEmpty() || current.expires > 0 ? newSecretsValid.count() : 0;
}

QString expiryNote(const AzureVersion &version)
{
    const auto end = azureTime(version.expires);
    return end ? u"The new version expires at %1."_s.arg(QLatin1StringView(core::toTextTs(*end)))
               : QString();
}

/// Only logs the error, because the write has succeeded and the job must not fail.
void logUnchecked(const QString &why)
{
    process::logLine(process::LogLevel::Warning, u"sb.agent.job",
                     u"The agent cannot determine which version it replaced.",
                     [&](auto &json) { json.field(u"error", why); });
}

WriteRace raceUnchecked(const QString &why)
{
    logUnchecked(why);
    return {.note = u"The agent could not check whether someone else wrote to the secret at the "
                    u"same time. "_s +
                    why};
}

Settled writtenAs(const AzureVersion &own, WriteRace race)
{
    race.note = (race.note + u' ' + expiryNote(own)).trimmed();
    return {.outcome = WriteOutcome::Written,
            .version = own.version,
            .race = std::move(race),
            .times = azureTimesOf(own)};
}

} // namespace

AzureProvider::AzureProvider(AzureSettings settings, crypto::RandomSource &random)
    : CloudProvider(u"azure-kv"_s, random), m_vault(std::move(settings))
{}

Result<AzureVersion> AzureProvider::currentOf(const QString &name, const std::stop_token &stop)
{
    auto current = m_vault.get(name, {}, stop);
    if (current || current.error().code != ErrorCode::PreconditionFailed)
        return current;
    // The current version is disabled. The error doesn't name it, so find it in the version list.
    auto listed = versionsOf(name, stop);
    if (!listed)
        return failure(listed);
    Versions versions = std::move(*listed).value_or(Versions());
    const auto newest = std::ranges::max_element(versions, {}, &AzureVersion::created);
    const qint64 created = newest == versions.end() ? 0 : newest->created;
    std::erase_if(versions, [&](const AzureVersion &each) {
        return each.isEnabled || each.created < created;
    });
    if (versions.size() != 1)
        return failure(ErrorCode::InvalidValue,
                       u"The latest version is disabled in Azure, and the agent cannot find it in "
                       u"the version list. Enable it or add a new version in Azure."_s);
    return std::move(versions.front());
}

Result<StoredSecret> AzureProvider::readMissing(const Target &target, const std::stop_token &stop)
{
    StoredSecret missing =
        missingInCloud(target, u"in key vault "_s + m_vault.settings().vault.host());
    if (target.deleteRequestId.isNull())
        return missing;
    const auto deleted = m_vault.getDeleted(target.secretRef, stop);
    if (!deleted && deleted.error().code != ErrorCode::NotFound)
        return failure(deleted);
    if (deleted)
        missing.kept = KeptVersion{.version = deleted->version, .times = azureTimesOf(*deleted)};
    return missing;
}

Result<StoredSecret> AzureProvider::readNewest(const Target &target, const std::stop_token &stop)
{
    const auto current = currentOf(target.secretRef, stop);
    if (!current && current.error().code == ErrorCode::NotFound)
        return readMissing(target, stop);
    if (!current)
        return failure(current);
    if (current->isManaged)
        return failure(
            ErrorCode::InvalidValue,
            u"This secret is a certificate's private key and can only be managed by Azure."_s);
    if (!current->isEnabled)
        return disabledInCloud(target, current->version, u"Azure"_s);
    StoredSecret secret = cloudSecretOf(target, current->value, current->version);
    secret.times = azureTimesOf(*current);
    return secret;
}

Result<bool> AzureProvider::isAtVersion(const Target &target, const QString &version,
                                        const std::stop_token &stop)
{
    if (const auto fit = check(target); !fit)
        return failure(fit);
    const auto versions = versionsOf(target.secretRef, stop);
    if (!versions)
        return failure(versions);
    const AzureVersion *newest = *versions ? onlyNewest(**versions) : nullptr;
    return newest && newest->version == version;
}

Result<StoredSecret> AzureProvider::readVersion(const Target &target, const EarlierVersion &version,
                                                const std::stop_token &stop)
{
    static const QRegularExpression form(u"\\A[A-Za-z0-9]+\\z"_s);
    // If the patch created the secret, there is no earlier version. Fetch the version that the
    // patch wrote instead, to confirm that this is still the same secret.
    const QString id = version.name.isEmpty() ? version.next : version.name;
    const auto earlier = form.match(id).hasMatch() ? m_vault.get(target.secretRef, id, stop)
                                                   : failure(ErrorCode::NotFound, QString());
    if (!earlier && earlier.error().code == ErrorCode::NotFound)
        return failure(ErrorCode::InvalidValue,
                       u"Version %1 is no longer available in Azure."_s.arg(id));
    if (!earlier && earlier.error().code == ErrorCode::PreconditionFailed)
        return failure(
            ErrorCode::InvalidValue,
            u"Version %1 is disabled in Azure. Enable it there, then submit the request again."_s
                .arg(id));
    if (!earlier)
        return failure(earlier);
    return version.name.isEmpty() ? StoredSecret() : cloudSecretOf(target, earlier->value, id);
}

Result<std::optional<AzureProvider::Versions>>
AzureProvider::versionsOf(const QString &name, const std::stop_token &stop,
                          std::chrono::seconds retryTimeout)
{
    Versions versions;
    for (QUrl next = m_vault.firstPage(name); !next.isEmpty();) {
        auto page = retryProvider<AzureVault::Page>(
            random(), stop, [&] { return m_vault.page(next, stop); }, retryTimeout);
        if (!page && page.error().code == ErrorCode::NotFound)
            return std::optional(Versions());
        if (!page && page.error().code != ErrorCode::Forbidden)
            return failure(page);
        if (!page || versions.size() + page->entries.size() > maxComparedVersions)
            return std::optional<Versions>();
        std::ranges::move(page->entries, std::back_inserter(versions));
        next = page->next;
    }
    return std::optional(std::move(versions));
}

WriteRace AzureProvider::checkRace(const AzureVersion &own, const std::optional<Versions> &known,
                                   const std::stop_token &stop)
{
    auto listed = known ? versionsOf(own.name, stop) : std::optional<Versions>();
    if (!listed || !known || !*listed)
        return raceUnchecked(listed ? versionsUnlisted : listed.error().message);
    Versions added = std::move(**listed);
    if (!findVersion(added, own.version))
        return raceUnchecked(u"Azure does not list the new version yet."_s);
    std::erase_if(added, [&](const AzureVersion &each) {
        return findVersion(*known, each.version) != nullptr;
    });
    if (added.size() == 1)
        return {};
    const auto current = retryProvider<AzureVersion>(
        random(), stop, [&] { return m_vault.get(own.name, {}, stop); });
    if (!current)
        logUnchecked(current.error().message);
    return writeRaceOf(own, std::move(added), current ? current->version : QString());
}

Result<qint64> AzureProvider::nextExpiryOf(const Target &target, const AzureVersion &current,
                                           const std::optional<Versions> &versions,
                                           const core::SecretBytes &bytes,
                                           const std::stop_token &stop)
{
    if (target.dueAt)
        return std::min<qint64>(target.dueAt->seconds(), lastSecond);
    if (!target.restoredVersion.isEmpty()) {
        const auto restored = m_vault.get(target.secretRef, target.restoredVersion, stop);
        if (!restored)
            return failure(restored);
        return restored->expires;
    }
    if (!current.version.isEmpty() && !isAllNew(target, bytes))
        return current.expires;
    const qint64 life =
        lifetimeOf(current, versions ? std::span(*versions) : std::span<const AzureVersion>(),
                   m_vault.settings().newSecretsValid);
    return life > 0 ? std::min<qint64>(core::SystemClock().now().seconds() + life, lastSecond)
                    : qint64{0};
}

WriteStep<Settled> AzureProvider::addVersion(const Target &target, const StoredSecret &before,
                                             const core::SecretBytes &bytes,
                                             const std::stop_token &stop)
{
    const auto known = versionsOf(target.secretRef, stop);
    if (!known)
        return notWritten(failure(known));
    auto current = currentOf(target.secretRef, stop);
    if (!current && current.error().code != ErrorCode::NotFound)
        return notWritten(failure(current));
    if (!current)
        current = AzureVersion{.name = target.secretRef};
    if (current->version != before.shownVersion)
        return notWritten(changedMeanwhile());
    const auto expires = nextExpiryOf(target, *current, *known, bytes, stop);
    if (!expires)
        return notWritten(failure(expires));
    AzureVersion draft = nextVersionOf(*current, jobMarkOf(target, before.shownVersion));
    draft.expires = *expires;
    draft.value = bytes.clone();
    const auto own = m_vault.put(target, draft, stop);
    if (!own)
        return WriteFailure(own.error());
    WriteRace race = checkRace(*own, *known, stop);
    // Replacing the version that we read is not a race. It can look like one if a stale version
    // list didn't include it yet.
    if (race.replaced == before.shownVersion)
        race.replaced.reset();
    return writtenAs(*own, std::move(race));
}

WriteStep<void> AzureProvider::remove(const Target &target, const StoredSecret &before,
                                      const std::stop_token &stop)
{
    const auto current = currentOf(target.secretRef, stop);
    if (!current)
        return notWritten(failure(current));
    if (current->version != before.shownVersion)
        return notWritten(changedMeanwhile());
    if (!current->isRecoverable)
        return notWritten(
            failure(ErrorCode::InvalidValue,
                    u"This key vault cannot restore deleted secrets. Turn on soft-delete for the "
                    u"key vault, then request the deletion again."_s));
    return m_vault.remove(target, stop);
}

WriteStep<void> AzureProvider::restore(const Target &target, const StoredSecret &,
                                       const std::stop_token &stop)
{
    return m_vault.recover(target, stop);
}

Result<Settled> AzureProvider::findByValues(const Target &target, const Versions &later,
                                            const std::function<Holds(const StoredSecret &)> &holds,
                                            const std::stop_token &stop)
{
    Settled settled{.outcome = WriteOutcome::NotWritten};
    for (const AzureVersion &candidate : later) {
        const auto stored = readVersion(target, {.name = candidate.version}, stop);
        if (!stored && stored.error().code != ErrorCode::InvalidValue)
            return failure(stored);
        const Holds held = stored ? holds(*stored) : Holds::Unclear;
        if (held == Holds::Yes)
            return Settled{.outcome = WriteOutcome::Written, .version = candidate.version};
        if (held == Holds::Unclear)
            settled.outcome = WriteOutcome::Unknown;
    }
    return settled;
}

Result<Settled> AzureProvider::settle(const Target &target, const QString &version,
                                      const StoredSecret &now,
                                      const std::function<Holds(const StoredSecret &)> &holds,
                                      const std::stop_token &stop)
{
    if (now.shownVersion == version)
        return Settled{.outcome = WriteOutcome::NotWritten};
    auto listed = versionsOf(target.secretRef, stop);
    if (!listed)
        return failure(listed);
    if (!*listed) {
        auto guessed = Provider::settle(target, version, now, holds, stop);
        if (guessed && guessed->outcome == WriteOutcome::Written)
            guessed->race = raceUnchecked(versionsUnlisted);
        return guessed;
    }
    Versions later = std::move(**listed);
    const AzureVersion *read = findVersion(later, version);
    // The secret was deleted, possibly along with the job's version, so the outcome is unknown.
    if (!now.exists || (!read && !version.isEmpty()))
        return Settled();
    if (!findVersion(later, now.shownVersion))
        return failure(ErrorCode::Unavailable, u"Azure does not list the current version yet."_s);
    const qint64 readAt = read ? read->created : 0;
    const bool hadRoom = !read || withoutJobTag(read->tags).size() < maxAzureTags;
    std::erase_if(later, [&](const AzureVersion &each) {
        return each.version == version || each.created < readAt;
    });
    std::ranges::stable_sort(later, {}, &AzureVersion::created);

    auto own = std::ranges::find_if(later, [&](const AzureVersion &each) {
        return each.tags.value(jobTag) == jobMarkOf(target, version);
    });
    if (own == later.end()) {
        auto found = hadRoom ? Settled{.outcome = WriteOutcome::NotWritten}
                             : findByValues(target, later, holds, stop);
        if (!found || found->outcome != WriteOutcome::Written)
            return found;
        own = std::ranges::find(later, found->version, &AzureVersion::version);
    }
    const AzureVersion written{
        .version = own->version, .created = own->created, .expires = own->expires};
    // A version created in the same second as the one we read may actually be older than it, so the
    // order is unclear.
    const bool mayBeOlder = std::ranges::any_of(later, [&](const AzureVersion &each) {
        return each.created == readAt && each.version != written.version &&
               each.version != now.shownVersion;
    });
    return writtenAs(written, mayBeOlder
                                  ? WriteRace{.note = unclearRaceNote}
                                  : writeRaceOf(written, std::move(later), now.shownVersion));
}

Result<AzureProvider::TimedVersion> AzureProvider::currentVersionOf(const AzureVersion &listed,
                                                                    const std::stop_token &stop)
{
    {
        const std::scoped_lock lock(m_mutex);
        if (const TimedVersion &known = m_listed[listed.name]; known.created == listed.created)
            return known;
    }
    const auto versions = versionsOf(listed.name, stop, maxPageRetry);
    if (!versions)
        return failure(versions);
    const AzureVersion *newest = *versions ? onlyNewest(**versions) : nullptr;
    // Use the time from the version list, because someone may have written since the secrets were
    // listed.
    const TimedVersion current =
        newest ? TimedVersion{.created = newest->created, .name = newest->version}
               : TimedVersion{.created = listed.created};
    // Only cache the version once its second has definitely passed. Until then, another version
    // could get the same timestamp.
    constexpr qint64 maxClockSkewSeconds = 300;
    const std::scoped_lock lock(m_mutex);
    if (listed.created < core::SystemClock().now().seconds() - maxClockSkewSeconds &&
        current.created == listed.created)
        m_listed[listed.name] = current;
    return current;
}

Result<std::vector<ListedSecret>> AzureProvider::list(const ListTarget &target,
                                                      const std::stop_token &stop)
{
    if (const auto known = checkOptionNames(u"azure-kv"_s, target.config); !known)
        return failure(known);
    std::vector<ListedSecret> listed;
    for (QUrl next = m_vault.firstPage(); !next.isEmpty();) {
        const auto page = retryProvider<AzureVault::Page>(
            random(), stop, [&] { return m_vault.page(next, stop); }, maxPageRetry);
        if (!page)
            return failure(page);
        for (const AzureVersion &entry : page->entries) {
            if (entry.isManaged ||
                !entry.name.startsWith(target.scope.value_or(QString()), Qt::CaseInsensitive))
                continue;
            const auto version = currentVersionOf(entry, stop);
            if (!version)
                return failure(version);
            // In a listing, `created` is the creation time of the current version, not of the
            // secret.
            const auto added =
                addListed(listed, ListedSecret{.secretRef = entry.name,
                                               .labels = withoutJobTag(entry.tags),
                                               .version = version->name,
                                               .updatedAt = azureTime(entry.created),
                                               .expiresAt = azureTime(entry.expires),
                                               .versionCreatedAt = azureTime(version->created),
                                               .isUnreadable = !entry.isEnabled});
            if (!added)
                return failure(added);
        }
        next = page->next;
    }
    return listed;
}

Result<void> AzureProvider::probe(const std::stop_token &stop)
{
    const auto found = m_vault.get(u"secret-broker-probe"_s, {}, stop);
    const bool isServing =
        found || (!isTrouble(found.error()) && found.error().code != ErrorCode::Unavailable);
    return isServing ? Result<void>() : failure(found);
}

} // namespace sb::agent
