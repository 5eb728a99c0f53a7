#include "server/inventory/secret_state.h"

#include "server/platform/common/name_rules.h"
#include "server/platform/common/sentence_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/replica_lag.h"

#include <algorithm>
#include <limits>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

enum class Likeness { Same, Other, Unknown };

bool isOtherTime(const QString &providerType, core::Timestamp known, core::Timestamp seen)
{
    const std::int64_t slackSeconds = api::factsOf(providerType).versionTimeSlackSeconds;
    return seen > known.plusSeconds(slackSeconds) || known > seen.plusSeconds(slackSeconds);
}

/// Compares a reported version with the known one, by name and creation time. Names alone aren't
/// enough: Vault and Google restart at 1 when a secret is recreated, and Azure doesn't report which
/// of several versions from the same second is current.
Likeness likenessOf(const KnownState &state, const SecretState &seen)
{
    const KnownVersion &known = state.version;
    const bool haveNames = !known.name.isEmpty() && !seen.version.isEmpty();
    const bool haveTimes = known.createdAt && seen.versionCreatedAt;
    if (haveNames && known.name != seen.version)
        return Likeness::Other;
    if (haveNames && api::factsOf(state.providerType).hasUniqueVersions)
        return Likeness::Same;
    if (known.createdAt && seen.versionCreatedAt &&
        isOtherTime(state.providerType, *known.createdAt, *seen.versionCreatedAt))
        return Likeness::Other;
    return haveNames || haveTimes ? Likeness::Same : Likeness::Unknown;
}

bool isPresentIn(const KnownState &known)
{
    return known.status == api::SecretState::Present;
}

bool hasSameVersion(const KnownState &known, const SecretState &seen)
{
    return isPresentIn(known) && seen.exists && likenessOf(known, seen) == Likeness::Same;
}

/// Returns whether the report may come from a replica that doesn't have the known version yet.
bool mayBeFromReplica(const KnownState &known, const SecretState &seen, core::Timestamp now)
{
    const KnownVersion &latest = known.version;
    return api::factsOf(known.providerType).hasNumberedVersions && isPresentIn(known) &&
           latest.createdAt && now < latest.createdAt->plusSeconds(api::maxReplicaLagSeconds) &&
           seen.versionCreatedAt && *seen.versionCreatedAt <= *latest.createdAt &&
           seen.version.toLongLong() < latest.name.toLongLong();
}

bool mayBeOutdated(const KnownState &known, const SecretReport &report, core::Timestamp now)
{
    using Kind = SecretReport::Kind;
    const SecretState &seen = report.seen;
    if (report.kind == Kind::Write || report.kind == Kind::Loss || hasSameVersion(known, seen))
        return false;
    // A listing without a version to compare can't contradict what we know.
    if (report.kind == Kind::Listing && isPresentIn(known) && seen.exists &&
        seen.version.isEmpty() && likenessOf(known, seen) == Likeness::Unknown)
        return false;
    if (report.kind == Kind::Confirmation || known.isBeingWritten ||
        mayBeFromReplica(known, seen, now))
        return true;
    if (!report.startedAt)
        return false;
    // A listing can lag behind the store, but we still accept it if the store's timestamp for the
    // change is later than the last report.
    const auto showsAllUntil =
        std::max(std::optional(report.startedAt->plusSeconds(-report.lagSeconds)), seen.updatedAt);
    return known.knownUntil >= std::min(report.startedAt, showsAllUntil);
}

/// Returns whether the version may have become current at any time since the last report. That's
/// the case after a rollback to an older version, or if an agent only reported the version's name.
bool hidesTimeOfChange(const KnownState &known, const SecretState &seen)
{
    if (!seen.versionCreatedAt)
        return !seen.updatedAt && seen.form.isEmpty();
    return !api::factsOf(known.providerType).hasNumberedVersions &&
           seen.versionCreatedAt < known.version.createdAt;
}

std::optional<OutsideVersion> outsideVersionOf(const KnownState &known, const SecretState &seen,
                                               core::Timestamp now)
{
    if (!seen.exists || likenessOf(known, seen) == Likeness::Same)
        return std::nullopt;
    const ObservedVersion previous = observedVersionOf(known);
    if (previous.seenAt && hidesTimeOfChange(known, seen))
        return OutsideVersion{.writtenAt = now, .previous = previous};
    const auto writtenAt =
        std::max(seen.versionCreatedAt ? seen.versionCreatedAt : seen.updatedAt, previous.seenAt);
    if (!writtenAt)
        return std::nullopt;
    return OutsideVersion{.writtenAt = std::min(*writtenAt, now), .previous = previous};
}

std::optional<SecretDifference> differenceOf(const KnownState &known, const SecretState &seen,
                                             core::Timestamp now)
{
    SecretDifference difference{.secretId = known.id,
                                .kind = u"changed"_s,
                                .knownSince = known.knownSince,
                                .wasAbsent = known.missingAt.has_value(),
                                .outside = outsideVersionOf(known, seen, now)};
    if (isPresentIn(known) != seen.exists)
        difference.kind = seen.exists ? u"appeared"_s : u"gone"_s;
    else if (!seen.exists || likenessOf(known, seen) != Likeness::Other)
        return std::nullopt;
    return difference;
}

/// Records a version that an agent found, and updates the age of its value.
void takeVersion(KnownState &state, const SecretState &seen, core::Timestamp now)
{
    KnownVersion &version = state.version;
    ValueAge &age = state.dates.age;
    const Likeness likeness = likenessOf(state, seen);
    const auto reportedTime = seen.versionCreatedAt ? seen.versionCreatedAt : seen.updatedAt;
    const ValueAge ageOfSeen{.changedAt = std::min(reportedTime.value_or(now), now),
                             .isExact = seen.versionCreatedAt.has_value()};
    if (likeness == Likeness::Other) {
        version = {.name = seen.version, .createdAt = seen.versionCreatedAt};
        age = ageOfSeen;
        return;
    }
    if (!seen.version.isEmpty() || !isPresentIn(state))
        version.name = seen.version;
    if (seen.versionCreatedAt && version.name == seen.version)
        version.createdAt = seen.versionCreatedAt;
    if (!reportedTime)
        return;
    const core::Timestamp oldSince = age.changedAt.value_or(state.firstSeenAt);
    // Without versions to compare, a later timestamp may mean that the value is new.
    if (likeness == Likeness::Unknown && *reportedTime > oldSince) {
        version.hasOlderValue = false;
        age = ageOfSeen;
    } else if (!age.isExact) {
        age = ageOfSeen.isExact && !version.hasOlderValue
                  ? ageOfSeen
                  : ValueAge{.changedAt = std::min(*reportedTime, oldSince)};
    }
}

void takePresence(KnownState &state, bool exists, core::Timestamp now)
{
    if (exists) {
        state.status = api::SecretState::Present;
        state.lastSeenAt = now;
        state.missingAt.reset();
        return;
    }
    if (isPresentIn(state))
        state.status = api::SecretState::Missing;
    state.missingAt = state.missingAt.value_or(now);
}

/// Records what an agent saw, and returns how it differs from what the server knew.
std::optional<SecretDifference> takeObservation(KnownState &state, const SecretState &seen,
                                                core::Timestamp now)
{
    auto difference = differenceOf(state, seen, now);
    if (seen.exists)
        takeVersion(state, seen, now);
    if (seen.expiresAt)
        state.expiresAt = seen.expiresAt;
    takePresence(state, seen.exists, now);
    return difference;
}

ValueDates datesAfterUndo(const KnownState &known, const std::optional<ReplacedDates> &undone)
{
    const ValueDates &held = known.dates;
    const auto [before, after] = undone.value_or(ReplacedDates{.before = held});
    // If the secret was changed again after the undone patch, the undo may or may not overwrite
    // that later value. So default to the more recent of the two times.
    const core::Timestamp younger = std::max(held.age.changedAt.value_or(known.firstSeenAt),
                                             before.age.changedAt.value_or(known.firstSeenAt));
    ValueDates dates{
        .age = {.changedAt = younger}, .own = held.own, .changedOutsideAt = held.changedOutsideAt};
    // If the undone patch replaced values from an outside change, those values are back, so restore
    // the mark too.
    if (!held.changedOutsideAt && !after.changedOutsideAt)
        dates.changedOutsideAt = before.changedOutsideAt;
    if (undone && held.age == after.age)
        dates.age = before.age;
    // A due date that someone set in the meantime must not hide an earlier due date of the restored
    // value.
    const bool wasDueEarlier = before.own.at && (!held.own.at || before.own.at < held.own.at);
    if (held.own == after.own || wasDueEarlier)
        dates.own = before.own;
    return dates;
}

bool replacesEveryKey(const DonePatch &patch, const SecretState &after)
{
    const auto isWritten = [&](const QString &key) { return patch.keys.contains(key); };
    return patch.isOfWholeSecret || (after.keys && std::ranges::all_of(*after.keys, isWritten));
}

/// Records a patch that set or removed keys.
void takeWrittenKeys(KnownState &state, const SecretState &after, const DonePatch &patch,
                     core::Timestamp now)
{
    // The agent writes nothing if the secret already has these values.
    const bool hasWritten = !patch.before || !hasSameVersion(state, after);
    const bool isNewValue = hasWritten && patch.kind == DonePatch::Kind::Change;
    if (hasWritten) {
        state.version = {.name = after.version,
                         .createdAt = after.versionCreatedAt,
                         .hasOlderValue = !isNewValue};
        state.expiresAt = after.expiresAt;
    }
    if (isNewValue)
        state.dates.age = {.changedAt = now, .isExact = true};
    if (isNewValue && state.dates.own.at <= now)
        state.dates.own.at.reset();
    if (patch.kind == DonePatch::Kind::Undo) {
        state.dates = datesAfterUndo(state, patch.undone);
        state.version.hasOlderValue = true;
    } else if (replacesEveryKey(patch, after)) {
        state.dates.changedOutsideAt.reset();
    }
    if (patch.dueAt)
        state.dates.own = {.at = patch.dueAt};
    takePresence(state, true, now);
}

/// Records a restored secret. A missing secret keeps its dates, but another secret may have used
/// the name in the meantime. So unless the restored version is the known one, we take the dates
/// from `deleted`.
void takeRestored(KnownState &state, const SecretState &restored,
                  const std::optional<ReplacedDates> &deleted, core::Timestamp now)
{
    const bool isKnownVersion = likenessOf(state, restored) == Likeness::Same;
    takeObservation(state, restored, now);
    if (isKnownVersion || !deleted)
        return;
    state.dates.age = deleted->before.age;
    state.dates.own = deleted->before.own;
    state.version.hasOlderValue = true;
    if (!state.dates.changedOutsideAt)
        state.dates.changedOutsideAt = deleted->before.changedOutsideAt;
}

ReportEffect afterWrite(KnownState state, const SecretState &after, const DonePatch &patch,
                        core::Timestamp now)
{
    const bool mayCompare = !patch.mayHaveBeenDeleted || isPresentIn(state);
    const auto difference =
        patch.before ? takeObservation(state, *patch.before, now) : std::nullopt;
    const ValueDates before = state.dates;
    switch (patch.kind) {
    case DonePatch::Kind::Change:
    case DonePatch::Kind::Removal:
    case DonePatch::Kind::Undo:
        takeWrittenKeys(state, after, patch, now);
        break;
    case DonePatch::Kind::Delete:
        takePresence(state, false, now);
        break;
    case DonePatch::Kind::Restore:
        takeRestored(state, after, patch.undone, now);
        break;
    }
    return {.state = state,
            .difference = mayCompare ? difference : std::nullopt,
            .replaced = {.before = before, .after = state.dates}};
}

/// Returns the keys that can be used in a request, sorted and without duplicates.
QStringList requestableKeys(QStringList keys)
{
    // A key in a request has at most 253 characters, each of which takes up to two UTF-16 code
    // units.
    constexpr qsizetype maxUnits = 2LL * 253;
    keys.removeIf([](const QString &key) {
        return key.trimmed().isEmpty() || key.size() > maxUnits || containsControlCharacter(key);
    });
    keys.sort();
    keys.removeDuplicates();
    return keys;
}

void takeKeys(KnownState &state, const SecretState &seen)
{
    const bool hasKeys = seen.exists && seen.keys;
    state.form = hasKeys ? seen.form : QString();
    state.jsonError = hasKeys ? seen.jsonError : QString();
    state.keys = hasKeys ? std::optional(requestableKeys(*seen.keys)) : std::nullopt;
    state.keyCount = hasKeys ? seen.keys->size() : 0;
}

/// Returns when the job that read the secret started. A listing reads no keys.
std::optional<core::Timestamp> readTimeOf(const SecretReport &report)
{
    if (report.kind == SecretReport::Kind::Listing)
        return std::nullopt;
    return report.kind == SecretReport::Kind::Write ? report.patch.claimedAt : report.startedAt;
}

} // namespace

ObservedVersion observedVersionOf(const KnownState &known)
{
    if (known.missingAt)
        return {.exists = false, .seenAt = known.knownSince};
    if (known.version.name.isEmpty())
        return {};
    return {.exists = true, .version = known.version, .seenAt = known.knownSince};
}

std::optional<ReportEffect> afterReport(KnownState known, const SecretReport &report,
                                        core::Timestamp now)
{
    using Kind = SecretReport::Kind;
    const SecretState &seen = report.seen;
    if (mayBeOutdated(known, report, now))
        return std::nullopt;
    // The status is unknown if no agent has seen the secret or its store was forgotten, so treat
    // the secret as new.
    if (known.status == api::SecretState::Unknown && seen.exists) {
        known.version = {};
        known.dates.age = {};
        known.firstSeenAt = now;
    }
    const bool keepsKeys = report.kind == Kind::Confirmation ||
                           (report.kind == Kind::Listing && hasSameVersion(known, seen));
    ReportEffect effect{.state = known};
    if (report.kind == Kind::Write)
        effect = afterWrite(known, seen, report.patch, now);
    else
        effect.difference = takeObservation(effect.state, seen, now);
    // A secret without a value is reported as existing, but has no version.
    effect.wasRead = report.kind == Kind::Read && seen.exists && !seen.version.isEmpty();

    KnownState &state = effect.state;
    if (!keepsKeys)
        takeKeys(state, seen);
    if (!keepsKeys || report.kind == Kind::Confirmation)
        state.keysKnownAt = now;
    // The plain values from a later read of the same version stay, because its list is newer too.
    const auto readAt = readTimeOf(report);
    const bool isOvertaken = hasSameVersion(known, seen) && state.keys && readAt < known.keysReadAt;
    effect.keepsPlainValues = keepsKeys || isOvertaken;
    if (!isOvertaken)
        state.keysReadAt = readAt;
    const core::Timestamp since =
        report.startedAt ? report.startedAt->plusSeconds(-report.lagSeconds) : now;
    state.knownSince = std::max(known.knownSince, std::optional(since));
    return effect;
}

bool hasChangedInListing(const KnownState &known, const SecretState &listed)
{
    KnownState after = known;
    // We pass the maximum time as `now`. The real time would only clamp timestamps that count as
    // changes anyway.
    takeVersion(after, listed, {std::numeric_limits<std::int64_t>::max()});
    return !isPresentIn(known) || after.version != known.version || after.dates != known.dates;
}

std::vector<DiscoveredPlace> placesOfDiscovery(const api::JobPayload &payload,
                                               const std::optional<QStringList> &listedOnly)
{
    const QJsonObject &config = payload.providerConfig;
    QJsonObject labels = payload.labels;
    const QJsonObject tags = config.value("tagFilter"_L1).toObject();
    for (auto tag = tags.begin(); tag != tags.end(); ++tag)
        labels.insert(tag.key(), tag.value());
    QString prefix = payload.scope.value_or(config.value("kvPrefix"_L1).toString());
    // In a store without folders, a scope can only be a name prefix.
    const QString &type = payload.providerType;
    prefix = api::foldedName(type, prefix);
    if (api::factsOf(type).hasFolders && !prefix.isEmpty() && !prefix.endsWith(u'/'))
        prefix += u'/';
    QStringList folders = listedOnly.value_or(QStringList{prefix});
    folders.sort();
    std::vector<DiscoveredPlace> places;
    for (const QString &folder : std::as_const(folders)) {
        if (prefix.startsWith(folder))
            return {{.prefix = prefix, .labels = labels}};
        const bool isCovered = !places.empty() && folder.startsWith(places.back().prefix);
        if (folder.startsWith(prefix) && !isCovered)
            places.push_back({.prefix = folder, .labels = labels});
    }
    return places;
}

std::map<QString, QStringList> notListedByPrefix(const std::vector<DiscoveredPlace> &places,
                                                 QStringList notListed)
{
    notListed.sort();
    const auto end = notListed.cend();
    std::map<QString, QStringList> byPrefix;
    // The first entry that doesn't sort before the previous place.
    auto from = notListed.cbegin();
    // The last folder before `from` that isn't nested in another one.
    QString outermost;
    for (auto place = places.begin(); place != places.end(); ++place) {
        QStringList &entries = byPrefix[place->prefix];
        if (!outermost.isEmpty() && place->prefix.startsWith(outermost))
            entries.append(outermost);
        const auto next = std::next(place);
        entries.append(QStringList(
            from, next == places.end() ? end : std::lower_bound(from, end, next->prefix)));
        for (; from != end && *from < place->prefix; ++from) {
            if (from->endsWith(u'/') && (outermost.isEmpty() || !from->startsWith(outermost)))
                outermost = *from;
        }
    }
    return byPrefix;
}

QString notListedText(const QStringList &notListed)
{
    return notListed.isEmpty()
               ? QString()
               : u"The agent cannot list %1."_s.arg(countText(notListed.size(), u"location"_s));
}

} // namespace sb::domain
