#include "server/audit/known_value_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/api/provider_types.h"

#include <algorithm>
#include <tuple>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::KnownValueState;

namespace {

/// The notes for rows whose state is unclear. docs/reference/audit.md explains each one.
namespace doubts {
constexpr QStringView outside = u"changed outside";
constexpr QStringView missing = u"secret is missing";
constexpr QStringView outcome = u"outcome unknown";
constexpr QStringView notCompared = u"not compared";
constexpr QStringView overlap = u"read during a change";
constexpr QStringView archived = u"undo of an archived change";
constexpr QStringView someKeys = u"some keys are new";
constexpr QStringView noStore = u"store unknown";
constexpr QStringView notRemoved = u"removal not confirmed";
} // namespace doubts

/// How far a store's clock may be ahead of the database's.
constexpr std::int64_t storeClockSeconds = 300;

/// The state of the secret after one change. The first stage is its state before anything that the
/// server knows about.
struct SecretStage
{
    /// The change that produced this stage. Null if no request did, in which case any key may have
    /// any of its earlier values.
    const PastRequest *change = nullptr;
    QString version = {};
    QStringView doubt = {};
};

/// The value of one key. It may equal any value that was written in the stages from `oldest` to
/// `stage`.
struct StagedValue
{
    std::size_t oldest = 0;
    /// The stage that wrote the value. This serves as the value's identity.
    std::size_t stage = 0;
    /// Why `oldest` is before `stage`.
    QStringView doubt = {};
    /// The key was deleted along with its secret, so no agent can compare its next value with the
    /// previous one. `oldest` still covers that previous value.
    bool isLost = false;
};

/// Records that a user learned the value that a key had in one of the stages from `first` to
/// `last`.
struct ValueExposure
{
    QUuid userId = {};
    api::KnownBy by = api::KnownBy::Revealed;
    core::Timestamp at = {};
    QString key = {};
    bool isWhole = false;
    std::size_t first = 0;
    std::size_t last = 0;
    /// The user supplied a value that may never have reached the store.
    bool isInDoubt = false;
};

struct ExposureVerdict
{
    KnownValueState state = KnownValueState::Replaced;
    QStringView doubt = {};
};

bool mayHaveWritten(const PastRequest &request)
{
    return request.isChange && request.effect != PastRequest::Effect::None;
}

bool overlapsRead(const PastRequest &change, const PastRequest &read)
{
    return mayHaveWritten(change) && change.begunAt <= read.endedAt &&
           read.begunAt <= change.endedAt;
}

bool touchesKey(const PastRequest &change, const QString &key)
{
    return change.isWhole || change.keys.contains(key);
}

/// Returns who supplied the value for one of the change's keys. Returns nullopt for a removed key,
/// and for values that nobody saw: generated ones, and those that an undo restores.
std::optional<ValueExposure> supplierOfKey(const PastRequest &change, const QString &key)
{
    if (change.undoesId || change.generatedKeys.contains(key) || change.removedKeys.contains(key))
        return std::nullopt;
    const auto asked = std::ranges::find(change.askedValues, key, &api::AskedValue::keyName);
    if (asked == change.askedValues.end())
        return ValueExposure{
            .userId = change.requesterId, .by = api::KnownBy::Typed, .at = change.createdAt};
    return ValueExposure{.userId = asked->isByLink() ? change.requesterId : asked->userId,
                         .by = asked->isByLink() ? api::KnownBy::Link : api::KnownBy::Entered,
                         .at = asked->enteredAt.value_or(change.createdAt)};
}

/// Like `supplierOfKey`, but also handles a key that is part of a whole-secret value.
std::optional<ValueExposure> supplierOfKeyOrWhole(const PastRequest &change, const QString &key)
{
    return supplierOfKey(change, change.isWhole ? api::valueKey.toString() : key);
}

/// The stages of a secret, and the values of its keys in them.
class SecretStages
{
public:
    explicit SecretStages(const SecretPast &secret) : m_secret(secret)
    {
        // Breaks ties between equal times. An outside change sorts before the job that detected it.
        enum class Kind { Outside, Request, Report };
        std::multimap<std::pair<core::Timestamp, Kind>, const PastRequest *> moments;
        for (const core::Timestamp at : secret.outsideChanges)
            moments.emplace(std::pair(at, Kind::Outside), nullptr);
        core::Timestamp lastEnd;
        for (const PastRequest &request : secret.requests) {
            if (mayHaveWritten(request))
                m_changes.push_back(&request);
            if (request.effect == PastRequest::Effect::None)
                continue;
            moments.emplace(std::pair(request.endedAt, Kind::Request), &request);
            lastEnd = std::max(lastEnd, request.endedAt);
        }
        if (secret.reportedAt)
            moments.emplace(std::pair(*secret.reportedAt, Kind::Report), nullptr);

        for (const auto &[moment, request] : moments) {
            if (request)
                takeRequest(*request);
            else if (moment.second == Kind::Report)
                recordVersion(secret.version);
            else
                m_stages.push_back({.doubt = doubts::outside});
        }
        // A missing secret's values may still be in use, because a deletion can be undone. And a
        // recreated secret can reuse its version numbers, so we also check the time of the last
        // write.
        if (secret.isMissing)
            m_stages.push_back({.doubt = doubts::missing});
        else if (secret.changedAt > lastEnd.plusSeconds(storeClockSeconds))
            m_stages.push_back({.doubt = doubts::outside});
    }

    /// Returns the values that the request exposed to users.
    [[nodiscard]] std::vector<ValueExposure> exposuresOf(const PastRequest &request) const
    {
        std::vector<ValueExposure> exposures;
        if (mayHaveWritten(request)) {
            for (const QString &key : request.keys) {
                auto exposure = supplierOfKey(request, key);
                if (!exposure)
                    continue;
                exposure->key = key;
                exposure->isWhole = request.isWhole;
                exposure->first = exposure->last = m_stageOf.at(request.id);
                exposure->isInDoubt = request.effect == PastRequest::Effect::InDoubt;
                exposures.push_back(*exposure);
            }
        } else if (!request.reveals.empty()) {
            const auto [first, last] = stagesOfRead(request);
            for (const auto &[key, at] : request.reveals)
                exposures.push_back(
                    {.userId = request.requesterId,
                     .at = at,
                     .key = key,
                     .isWhole = api::isValueKey(m_secret.location.providerType, key),
                     .first = first,
                     .last = last});
        }
        return exposures;
    }

    [[nodiscard]] ExposureVerdict verdictOn(const ValueExposure &exposure)
    {
        // Without a known store, the secret's requests may have gone to different stores.
        if (!m_secret.hasStore)
            return {.state = KnownValueState::Unclear, .doubt = doubts::noStore};
        if (!exposure.isWhole)
            return verdictOnKey(exposure, exposure.key);
        const bool areKeysKnown =
            m_secret.keys &&
            (m_lastChange == nullptr || m_lastChange->effect == PastRequest::Effect::Done);
        ExposureVerdict worst;
        bool hasOtherValue = false;
        for (const QString &key : areKeysKnown ? *m_secret.keys : possibleKeys()) {
            const ExposureVerdict verdict = verdictOnKey(exposure, key);
            hasOtherValue = hasOtherValue || verdict.state != KnownValueState::Current;
            if (verdict.state > worst.state)
                worst = verdict;
        }
        // We don't know which keys the secret has, so the keys that seem to have kept their values
        // may not actually exist.
        if (!areKeysKnown && hasOtherValue && worst.state == KnownValueState::Current)
            return {.state = KnownValueState::Unclear, .doubt = doubts::someKeys};
        return worst;
    }

private:
    /// Records an observed version. A version that no request produced counts as an outside change,
    /// even if the secret isn't monitored.
    void recordVersion(const QString &version)
    {
        if (version.isEmpty())
            return;
        const SecretStage last = m_stages.back();
        if (!last.version.isEmpty() && last.version != version) {
            const bool mayBeOwn =
                last.change && last.change->effect == PastRequest::Effect::InDoubt;
            m_stages.push_back({.doubt = mayBeOwn ? doubts::outcome : doubts::outside});
        }
        m_stages.back().version = version;
    }

    void takeRequest(const PastRequest &request)
    {
        const auto overlaps = [&](const PastRequest *change) {
            return overlapsRead(*change, request);
        };
        if (!request.isChange && std::ranges::any_of(m_changes, overlaps))
            return;
        recordVersion(request.versionFound);
        if (request.isChange) {
            // If the change is in doubt, keep the previous version. If a different version shows up
            // later, we can't tell whether this change or someone else produced it.
            const bool isDone = request.effect == PastRequest::Effect::Done;
            m_stages.push_back({.change = &request,
                                .version = isDone ? request.versionLeft : m_stages.back().version});
            m_lastChange = &request;
        }
        m_stageOf.emplace(request.id, m_stages.size() - 1);
    }

    /// Returns the first and last stage that the read may have seen. A read that overlaps changes
    /// may have seen the values from before or after each of them. Its version, if known, narrows
    /// this down.
    [[nodiscard]] std::pair<std::size_t, std::size_t> stagesOfRead(const PastRequest &read) const
    {
        if (const auto placed = m_stageOf.find(read.id); placed != m_stageOf.end())
            return {placed->second, placed->second};
        std::size_t first = m_stages.size();
        std::size_t last = 0;
        for (const PastRequest *change : m_changes) {
            if (overlapsRead(*change, read)) {
                first = std::min(first, m_stageOf.at(change->id) - 1);
                last = std::max(last, m_stageOf.at(change->id));
            }
        }
        std::vector<std::size_t> fitting;
        for (std::size_t stage = first; stage <= last; ++stage) {
            if (!read.versionFound.isEmpty() && m_stages[stage].version == read.versionFound)
                fitting.push_back(stage);
        }
        return fitting.empty() ? std::pair(first, last)
                               : std::pair(fitting.front(), fitting.back());
    }

    /// Returns the keys that the secret may have. The empty name stands for all keys that no change
    /// mentions.
    [[nodiscard]] QStringList possibleKeys() const
    {
        QStringList keys{QString()};
        for (const PastRequest *change : m_changes)
            keys += change->keys + change->unchangedKeys.value_or(QStringList());
        keys.removeDuplicates();
        return keys;
    }

    /// Returns the value that the change at `stage` found before it wrote. `earlier` contains the
    /// key's value in each preceding stage.
    [[nodiscard]] StagedValue foundValue(std::size_t stage,
                                         const std::vector<StagedValue> &earlier) const
    {
        const PastRequest &change = *m_stages.at(stage).change;
        const StagedValue &last = earlier.at(stage - 1);
        if (!change.hasFoundNothing && !change.mayHaveFoundNothing)
            return last;
        return {.oldest = last.oldest,
                .stage = stage,
                .doubt = doubts::notCompared,
                .isLost = change.hasFoundNothing};
    }

    /// Returns the key's value in the next stage. `earlier` contains its value in all preceding
    /// stages.
    [[nodiscard]] StagedValue nextValue(const QString &key,
                                        const std::vector<StagedValue> &earlier) const
    {
        const std::size_t stage = earlier.size();
        const PastRequest *change = m_stages[stage].change;
        if (!change)
            return {.oldest = 0, .stage = stage, .doubt = m_stages[stage].doubt};
        const StagedValue before = foundValue(stage, earlier);
        if (!touchesKey(*change, key))
            return before;
        const StagedValue written = writtenValue(*change, key, earlier);
        if (change->effect == PastRequest::Effect::Done)
            return written;
        return {.oldest = std::min(before.oldest, written.oldest),
                .stage = stage,
                .doubt = doubts::outcome};
    }

    [[nodiscard]] StagedValue writtenValue(const PastRequest &change, const QString &key,
                                           const std::vector<StagedValue> &earlier) const
    {
        const std::size_t stage = earlier.size();
        if (change.undoesId) {
            const auto undone = m_stageOf.find(*change.undoesId);
            if (undone == m_stageOf.end() || undone->second >= stage)
                return {.oldest = 0, .stage = stage, .doubt = doubts::archived};
            return foundValue(undone->second, earlier);
        }
        const auto &unchanged = change.unchangedKeys;
        if (unchanged &&
            (unchanged->contains(key) || (change.isWhole && unchanged->contains(api::valueKey))))
            return {.oldest = earlier.back().oldest,
                    .stage = earlier.back().stage,
                    .doubt = earlier.back().doubt};
        const bool isCompared =
            unchanged && !change.mayHaveFoundNothing && !foundValue(stage, earlier).isLost;
        if (!isCompared && supplierOfKeyOrWhole(change, key))
            return {.oldest = earlier.back().oldest, .stage = stage, .doubt = doubts::notCompared};
        return {.oldest = stage, .stage = stage};
    }

    [[nodiscard]] ExposureVerdict verdictOnKey(const ValueExposure &exposure, const QString &key)
    {
        std::vector<StagedValue> &values = m_values[key];
        while (values.size() < m_stages.size())
            values.push_back(nextValue(key, values));
        const StagedValue &now = values.back();
        // A key that was deleted with its secret counts as replaced, unless a later reveal of that
        // key proves that it is back.
        if (now.isLost && (exposure.by != api::KnownBy::Revealed || exposure.isWhole ||
                           !values[exposure.first].isLost))
            return {.state = KnownValueState::Replaced};
        const bool isOneValue = std::all_of(
            &values[exposure.first], &values[exposure.last] + 1,
            [&](const StagedValue &one) { return one.stage == values[exposure.first].stage; });
        for (std::size_t stage = exposure.first; stage <= exposure.last; ++stage) {
            const StagedValue &seen = values[stage];
            if (seen.oldest > now.stage || now.oldest > seen.stage ||
                (seen.isLost && exposure.isWhole))
                continue;
            if (!isOneValue)
                return {.state = KnownValueState::Unclear, .doubt = doubts::overlap};
            if (seen.stage == now.stage && !exposure.isInDoubt)
                return {.state = KnownValueState::Current};
            return {.state = KnownValueState::Unclear,
                    .doubt = seen.stage > now.stage ? seen.doubt : now.doubt};
        }
        return {.state = KnownValueState::Replaced};
    }

    const SecretPast &m_secret;
    std::vector<SecretStage> m_stages{SecretStage{}};
    /// The changes that were, or may have been, written.
    std::vector<const PastRequest *> m_changes;
    const PastRequest *m_lastChange = nullptr;
    /// Maps each request to the stage that it produced (for a change) or saw (for a read). Reads
    /// that overlap a change aren't included.
    std::map<QUuid, std::size_t> m_stageOf;
    std::map<QString, std::vector<StagedValue>> m_values;
};

/// Returns an open change that would replace the row's value with one that the row's user didn't
/// supply. An undo doesn't count, because it may bring back a known value.
std::optional<QUuid> openChangeFor(const api::KnownValue &row, const SecretPast &secret)
{
    for (const PastRequest &change : secret.requests) {
        if (!change.isChange || !change.isOpen || change.undoesId ||
            !(row.allKeys ? change.isWhole : touchesKey(change, row.key)))
            continue;
        const auto supplier = supplierOfKeyOrWhole(change, row.key);
        if (!supplier || supplier->userId != row.userId)
            return change.id;
    }
    return std::nullopt;
}

api::KnownValue rowOfExposure(const SecretPast &secret, const PastRequest &request,
                              const ValueExposure &exposure, const ExposureVerdict &verdict)
{
    return {.key = exposure.key,
            .allKeys = exposure.isWhole,
            .knownBy = exposure.by,
            .knownAt = exposure.at,
            .state = verdict.state,
            .note = verdict.doubt.toString(),
            .requestId = request.id,
            .projectId = request.owner.projectId,
            .environment = request.owner.environment.value_or(QString()),
            .provider = secret.location.providerType,
            .store = secret.location.clusterName.value_or(QString()),
            .kvMount = secret.location.kvMount.value_or(QString()),
            .path = secret.location.effectiveRef,
            .secretId = secret.id,
            .userId = exposure.userId};
}

ExposureVerdict verdictOnDatabaseUser(api::DatabaseUserState state)
{
    if (state == api::DatabaseUserState::Active)
        return {.state = KnownValueState::Current};
    return {.state = KnownValueState::Unclear, .doubt = doubts::notRemoved};
}

/// Ranks rows by urgency. For the same state, a whole-secret row ranks higher, because changing the
/// whole secret also replaces its `value` key.
auto urgencyOfRow(const api::KnownValue &row)
{
    return std::tuple(static_cast<KnownValueState>(row.state), row.allKeys, row.knownAt);
}

} // namespace

std::vector<api::KnownValue> knownValuesIn(const SecretPast &secret, const std::set<QUuid> &userIds)
{
    SecretStages stages(secret);
    std::map<std::pair<QString, QUuid>, api::KnownValue> mostUrgent;
    for (const PastRequest &request : secret.requests) {
        for (const ValueExposure &exposure : stages.exposuresOf(request)) {
            if (!userIds.contains(exposure.userId) ||
                request.databaseUser == api::DatabaseUserState::Removed)
                continue;
            const api::KnownValue row =
                rowOfExposure(secret, request, exposure,
                              request.databaseUser ? verdictOnDatabaseUser(*request.databaseUser)
                                                   : stages.verdictOn(exposure));
            api::KnownValue &kept =
                mostUrgent.try_emplace(std::pair(exposure.key, exposure.userId), row).first->second;
            if (urgencyOfRow(row) > urgencyOfRow(kept))
                kept = row;
        }
    }
    std::vector<api::KnownValue> rows;
    rows.reserve(mostUrgent.size());
    for (auto &[subject, row] : mostUrgent) {
        row.id =
            QUuid::createUuidV5(secret.id, QByteArray(row.userId.toRfc4122() + row.key.toUtf8()));
        if (row.mayBeInUse())
            row.openChangeId = openChangeFor(row, secret);
        rows.push_back(std::move(row));
    }
    return rows;
}

void addToSummary(api::KnownValueSummary &summary, const std::vector<api::KnownValue> &rows)
{
    std::map<QString, KnownValueState> states;
    for (const api::KnownValue &row : rows)
        states[row.key] = std::max(states[row.key], static_cast<KnownValueState>(row.state));
    for (const auto &[key, state] : states) {
        summary.current += state == KnownValueState::Current ? 1 : 0;
        summary.unclear += state == KnownValueState::Unclear ? 1 : 0;
    }
}

QString knownValuesSentence(const api::KnownValueSummary &summary, const QString &email,
                            bool isIncomplete)
{
    QString what = u"no values that are in use"_s;
    if (summary.current > 0) {
        what = countText(summary.current, u"value"_s) +
               (summary.current == 1 ? u" that is in use"_s : u" that are in use"_s);
        if (summary.unclear > 0)
            what += u", and %1 that may be"_s.arg(summary.unclear);
    } else if (summary.unclear > 0) {
        what = countText(summary.unclear, u"value"_s) + u" that may be in use"_s;
    }
    const QString who = email.isEmpty() ? u"Disabled users know"_s : u"%1 knows"_s.arg(email);
    const QString gap =
        isIncomplete ? u" This count may be too low because requests were archived or lost."_s
                     : QString();
    return u"%1 %2.%3"_s.arg(who, what, gap);
}

} // namespace sb::domain
