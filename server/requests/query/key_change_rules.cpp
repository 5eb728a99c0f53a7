#include "server/requests/query/key_change_rules.h"

#include "server/inventory/secret_text.h"
#include "server/platform/common/sentence_text.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/unencrypted_type.h"
#include "shared/api/change_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QJsonArray>
#include <QSet>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::KeyChange;
using api::KeyChanges;
using api::KeyState;

namespace {

/// Normalizes a key name, so that easily confused names compare equal.
QString normalizedKeyName(const QString &key)
{
    // Don't normalize long names. Normalization takes quadratic time on combining marks, and a
    // store's key names can be any length.
    constexpr qsizetype maxLength = 256;
    if (key.size() > maxLength)
        return key;
    return key.normalized(QString::NormalizationForm_C).toCaseFolded().replace(u'-', u'_');
}

/// Returns whether the names differ by one letter that was added, omitted, replaced or swapped with
/// the next. Added or changed digits don't count, because people number keys on purpose. Very short
/// names never match, because they all resemble each other.
bool isOneTypoApart(QStringView one, QStringView other)
{
    constexpr qsizetype minLength = 3;
    if (one.size() < other.size())
        std::swap(one, other);
    if (one.size() - other.size() > 1 || other.size() < minLength)
        return false;
    const auto differing = std::mismatch(other.begin(), other.end(), one.begin()).first;
    const qsizetype at = differing - other.begin();
    if (one.size() > other.size())
        return !one[at].isDigit() && one.sliced(at + 1) == other.sliced(at);
    if (at == one.size() || (one[at].isDigit() && other[at].isDigit()))
        return false;
    return one.sliced(at + 1) == other.sliced(at + 1) ||
           (one[at] == other[at + 1] && one[at + 1] == other[at] &&
            one.sliced(at + 2) == other.sliced(at + 2));
}

/// Returns the state of each of the request's keys in a secret whose keys are `existing`.
template <typename StateOf>
KeyChanges compare(const QStringList &targetKeys, const QStringList &existing, StateOf stateOf)
{
    // Only look for similar names among the existing keys that aren't in the request. If the
    // request already includes a key, the requester didn't mean that key by another, misspelled
    // name.
    std::vector<std::pair<QString, QString>> others;
    const QSet<QString> named(targetKeys.begin(), targetKeys.end());
    for (const QString &key : existing) {
        if (!named.contains(key))
            others.emplace_back(normalizedKeyName(key), key);
    }
    KeyChanges changes{.otherKeyCount = static_cast<int>(others.size())};
    for (const QString &key : targetKeys) {
        const bool exists = existing.contains(key);
        KeyChange &change = changes.keys.emplace_back();
        change.keyName = key;
        change.state = stateOf(key, exists);
        if (exists)
            continue;
        const QString plain = normalizedKeyName(key);
        auto similar = std::ranges::find(others, plain, &std::pair<QString, QString>::first);
        if (similar == others.end())
            similar = std::ranges::find_if(
                others, [&](const auto &other) { return isOneTypoApart(plain, other.first); });
        if (similar != others.end())
            change.similarKey = similar->second;
        change.isSuspicious = similar != others.end() || change.state == KeyState::Absent;
    }
    return changes;
}

QString agoText(core::Timestamp time, core::Timestamp now)
{
    constexpr std::int64_t microsOfHour = 3'600'000'000;
    constexpr std::int64_t hoursOfDay = 24;
    const std::int64_t hours = (now.micros - time.micros) / microsOfHour;
    if (hours < 1)
        return u"within the last hour"_s;
    return (hours < 2 * hoursOfDay ? countText(hours, u"hour"_s)
                                   : countText(hours / hoursOfDay, u"day"_s)) +
           u" ago"_s;
}

/// Adds a note about the similar key, but only names that key for callers who may list it.
void describeSimilar(KeyChange &change, KeyVisibility visibility)
{
    const QString similar = std::exchange(change.similarKey, {});
    if (visibility == KeyVisibility::Result)
        change.isSuspicious = change.state == KeyState::Absent;
    if (similar.isEmpty() || visibility == KeyVisibility::Result)
        return;
    if (visibility == KeyVisibility::AllKeys)
        change.similarKey = similar;
    const QString name =
        visibility == KeyVisibility::AllKeys ? core::quoted(similar) : u"another key"_s;
    // sbctl appends the note to a sentence, so it can't be phrased as a question.
    change.note = normalizedKeyName(similar) == normalizedKeyName(change.keyName)
                      ? u"the same as %1, apart from case or “-” vs. “_”"_s.arg(name)
                      : u"one letter away from %1"_s.arg(name);
}

QString otherKeysText(const api::AccessRequest &request, const std::optional<int> &count,
                      bool isDone)
{
    if (!count && request.isPatch())
        return isDone ? u"Other keys were not changed. "_s : u"Other keys unchanged. "_s;
    if (!count)
        return request.targetKeys.isEmpty() ? QString()
                                            : u"No other keys are included in this request. "_s;
    if (*count == 0)
        return u"The secret has no other keys. "_s;
    if (!request.isPatch())
        return u"The secret has %1. "_s.arg(
            countText(*count, request.targetKeys.isEmpty() ? u"key"_s : u"other key"_s));
    // “Unchanged” would read like a count of the plain keys that are already up to date.
    if (!isDone && !request.plainKeys.isEmpty())
        return countText(*count, u"other key"_s) + (*count == 1
                                                        ? u" isn't part of this change. "_s
                                                        : u" aren't part of this change. "_s);
    return u"%1 unchanged. "_s.arg(countText(*count, u"key"_s));
}

QString absenceText(const api::AccessRequest &request, const SecretFacts &facts)
{
    if (!request.isPatch() || request.removedKeys.size() == request.targetKeys.size())
        return u"The secret does not exist. "_s;
    // This mirrors how the request's job behaves (see requests::approveAtQuorum).
    if (facts.goneAt && *facts.goneAt > request.createdAt)
        return u"The secret no longer exists, so this change will fail. A new request can recreate "
               u"it. "_s;
    if (facts.isDeleted && api::factsOf(request.targetProviderType).deletesAllVersions)
        return u"The secret has been deleted. "_s;
    return u"The secret does not exist, so this change will create it. "_s;
}

QString oneValueText(const api::AccessRequest &request)
{
    // A freshly opened form previews a change that has no keys yet, which shouldn't be reported as
    // failing.
    return request.isPatch() && !request.targetKeys.isEmpty() && !targetsOnlyValue(request)
               ? u"This change will fail because the secret holds a single value. Only the key "
                 u"“value” can be set. "_s
               : u"The secret holds a single value under the key “value”. "_s;
}

const QString meaningOfValueKey = u"The key “value” represents the whole secret. "_s;

/// Appends “As of …” unless the information is fresh. `sentence` must end with a space.
QString withAsOfTime(const QString &sentence, core::Timestamp knownAt, core::Timestamp now)
{
    return isFresh(knownAt, now) ? sentence.trimmed()
                                 : QString(sentence + u"As of %1."_s.arg(timePlaceholder(knownAt)));
}

/// Returns the expected changes for a request whose only key is `value`, in a store where that key
/// stands for the whole secret.
KeyChanges changeOfWholeSecret(const api::AccessRequest &request, const SecretFacts &facts,
                               core::Timestamp now)
{
    if (!facts.knownAt)
        return {.isRefreshing = facts.isRefreshing,
                .summaryText = meaningOfValueKey + unknownKeysText(facts)};
    KeyChange change{.keyName = request.targetKeys.front()};
    const bool hasNoValue = facts.isAbsent || (facts.isUnreadable && facts.keyCount == 0);
    const bool hasKeys = !hasNoValue && !facts.isOneValue;
    if (request.isPatch()) {
        change.state = facts.isAbsent ? KeyState::New : KeyState::Replaced;
        change.isSuspicious = hasKeys;
    } else {
        change.state = facts.isAbsent ? KeyState::Absent : KeyState::Present;
        change.isSuspicious = facts.isAbsent && !facts.isDeleted;
    }
    if (hasKeys)
        change.note = u"a JSON object, including all its keys"_s;
    return {.keys = {change},
            .knownAt = facts.knownAt,
            .isRefreshing = facts.isRefreshing,
            .summaryText =
                withAsOfTime(facts.isAbsent ? absenceText(request, facts) : meaningOfValueKey,
                             *facts.knownAt, now)};
}

KeyState expectedStateOf(const api::AccessRequest &request, const SecretFacts &facts,
                         const QString &key, bool exists)
{
    if (!request.isPatch())
        return exists ? KeyState::Present : KeyState::Absent;
    if (request.removedKeys.contains(key))
        return exists ? KeyState::Removed : KeyState::Absent;
    if (exists)
        return KeyState::Replaced;
    // Keys can't be added to a secret that holds a single value.
    return facts.isOneValue ? KeyState::Absent : KeyState::New;
}

/// Returns the expected changes for a secret that contains malformed JSON. A read's keys are marked
/// as suspicious even though spelling isn't the problem. That's because in a script, `sbctl read`
/// and `sbctl run` print suspicious keys but skip most of the request's warnings.
KeyChanges changesToMalformedJson(const api::AccessRequest &request, const SecretFacts &facts,
                                  core::Timestamp now)
{
    const bool willFail = !request.targetKeys.isEmpty() && !targetsOnlyValue(request);
    const QString summary =
        willFail ? u"The secret contains malformed JSON, so this request will fail. "_s
                 : u"The secret contains malformed JSON. The key “value” represents the entire "
                   u"document. "_s;
    KeyChanges changes{.knownAt = facts.knownAt,
                       .isRefreshing = facts.isRefreshing,
                       .summaryText = withAsOfTime(summary, *facts.knownAt, now)};
    for (const QString &key : request.targetKeys) {
        const bool isValue = key == api::keyOfPlainSecret;
        changes.keys.push_back({.keyName = key,
                                .state = expectedStateOf(request, facts, key, isValue),
                                .isSuspicious = !isValue && !request.isPatch(),
                                .note = isValue
                                            ? u"including all keys inside it"_s
                                            : u"unavailable until the malformed JSON is fixed"_s});
    }
    return changes;
}

} // namespace

bool targetsOnlyValue(const api::AccessRequest &request)
{
    return request.removedKeys.isEmpty() &&
           request.targetKeys == QStringList{api::keyOfPlainSecret.toString()};
}

bool mayListSecret(const Caller &caller, ScopeTarget place)
{
    if (!place.isOwned)
        place = {.location = place.location, .isDefaultMount = place.isDefaultMount};
    return holdsFor(caller, model::permissions::secretList, place);
}

KeyVisibility keyVisibilityOf(const Caller &caller, const AccessRequest &request)
{
    if (mayListSecret(caller, placeOf(request)))
        return KeyVisibility::AllKeys;
    // Exclude the requester, who could otherwise probe for key names.
    const bool isVoter = checkIsVoter(caller, request) || holdsEmergencyRole(caller, request);
    return isVoter && caller.id != request.requesterId ? KeyVisibility::OwnKeys
                                                       : KeyVisibility::Result;
}

bool lacksKeysToDecide(const api::AccessRequest &request, const SecretFacts &facts,
                       KeyVisibility visibility)
{
    return (request.mayDecide || request.mayUseEmergency.value_or(false)) &&
           visibility == KeyVisibility::AllKeys && !request.undoesId && !request.deletesSecret &&
           !request.isSigned() && !facts.knownAt && !facts.isRefreshing;
}

bool isKnownAsText(const SecretFacts &facts, KeyVisibility visibility)
{
    return visibility != KeyVisibility::Result && facts.knownAt && !facts.isAbsent &&
           !facts.isBinary;
}

bool mayCreateUnencrypted(const api::AccessRequest &request, const SecretFacts &facts,
                          KeyVisibility visibility)
{
    const bool isKnownToExist =
        visibility != KeyVisibility::Result && facts.knownAt && !facts.isAbsent;
    return unencryptedTypeOf(request) && !isKnownToExist;
}

std::optional<KeyChanges> expectedChanges(const api::AccessRequest &request,
                                          const SecretFacts &facts, KeyVisibility visibility,
                                          core::Timestamp now)
{
    if (visibility == KeyVisibility::Result || request.undoesId || request.deletesSecret ||
        api::isWholeValue(request.targetProviderConfig))
        return std::nullopt;
    if (facts.knownAt && !facts.jsonError.isEmpty())
        return changesToMalformedJson(request, facts, now);
    if (api::isOfWholeSecret(request))
        return changeOfWholeSecret(request, facts, now);
    if (!facts.knownAt)
        return KeyChanges{.isRefreshing = facts.isRefreshing,
                          .summaryText = unknownKeysText(facts)};
    KeyChanges changes =
        compare(request.targetKeys, facts.keys, [&](const QString &key, bool exists) {
            return expectedStateOf(request, facts, key, exists);
        });
    *changes.otherKeyCount += facts.keyCount - static_cast<int>(facts.keys.size());
    if (visibility != KeyVisibility::AllKeys || facts.isAbsent)
        changes.otherKeyCount.reset();
    for (KeyChange &change : changes.keys) {
        describeSimilar(change, visibility);
        // The read already warns that the secret was deleted, so don't suggest a misspelling.
        if (facts.isDeleted && !request.isPatch())
            change.isSuspicious = false;
        if (facts.keys.contains(change.keyName) && facts.setAt.contains(change.keyName)) {
            change.lastSetAt = facts.setAt.value(change.keyName);
            change.note = u"last set by a request "_s + agoText(*change.lastSetAt, now);
        }
    }
    changes.knownAt = facts.knownAt;
    changes.isRefreshing = facts.isRefreshing;
    changes.summaryText =
        withAsOfTime(facts.isAbsent     ? absenceText(request, facts)
                     : facts.isOneValue ? oneValueText(request)
                                        : otherKeysText(request, changes.otherKeyCount, false),
                     *facts.knownAt, now);
    return changes;
}

std::optional<KeyChanges> expectedChangesOfUndo(const api::AccessRequest &request,
                                                bool mayHavePlainKeys)
{
    const QJsonValue earlierKeys = request.undone.value("earlier_keys"_L1);
    if (!earlierKeys.isArray())
        return std::nullopt;
    const QJsonArray restored = earlierKeys.toArray();
    KeyChanges changes;
    for (const QString &key : request.targetKeys)
        changes.keys.push_back(
            {.keyName = key,
             .state = restored.contains(key) ? KeyState::Restored : KeyState::Removed});
    const QString version = request.undone.value("version_before"_L1).toString();
    const QString audience = mayHavePlainKeys
                                 ? u"No one sees the values, except those of plain keys."_s
                                 : u"No one sees the values."_s;
    if (restored.isEmpty())
        changes.summaryText = u"The secret itself is kept."_s;
    else if (api::factsOf(request.targetProviderType).hasReadableVersions)
        changes.summaryText =
            u"Restored from version %1. %2"_s.arg(withDoubledBraces(version), audience);
    else
        changes.summaryText = audience;
    return changes;
}

QStringList keyWarnings(const KeyChanges &changes)
{
    const auto has = [&](KeyState state) {
        return std::ranges::any_of(changes.keys, [&](const KeyChange &change) {
            return change.isSuspicious && change.state == state;
        });
    };
    QStringList codes;
    if (has(KeyState::New))
        codes.append(u"similar_key"_s);
    if (has(KeyState::Absent))
        codes.append(u"absent_key"_s);
    if (has(KeyState::Replaced))
        codes.append(u"replaces_whole_secret"_s);
    return codes;
}

KeyChanges doneChanges(const QStringList &targetKeys, const QStringList &before,
                       const std::optional<QStringList> &after)
{
    KeyChanges changes = compare(targetKeys, before, [&](const QString &key, bool existed) {
        if (!after)
            return existed ? KeyState::Present : KeyState::Absent;
        if (!after->contains(key))
            return existed ? KeyState::Removed : KeyState::Absent;
        return existed ? KeyState::Replaced : KeyState::New;
    });
    changes.isResult = true;
    return changes;
}

KeyChanges shownResult(KeyChanges done, const AccessRequest &request, KeyVisibility visibility)
{
    // Writing the whole value leaves no other keys to count.
    if (visibility != KeyVisibility::AllKeys || api::isOfWholeSecret(request))
        done.otherKeyCount.reset();
    for (KeyChange &change : done.keys)
        describeSimilar(change, visibility);
    done.knownAt = request.finishedAt;
    done.summaryText =
        (api::isOfWholeSecret(request) ? meaningOfValueKey
                                       : otherKeysText(request, done.otherKeyCount, true))
            .trimmed();
    return done;
}

} // namespace sb::domain
