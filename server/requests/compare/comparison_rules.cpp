#include "server/requests/compare/comparison_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/api/key_forms.h"
#include "shared/api/provider_types.h"
#include "shared/api/typed_value.h"
#include "shared/core/quoted_list.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <ranges>

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::ComparedState;
using api::ComparisonOutcome;

namespace {

Obstacle obstacleOfUnread(const ComparedSecret &secret, bool isOverdue)
{
    const SecretLookup &lookup = secret.lookup;
    if (secret.isLocked)
        return Obstacle::Locked;
    if (!lookup.hasInspector)
        return lookup.hasOnlineAgent ? Obstacle::NoKeyNames : Obstacle::Offline;
    if (lookup.state == LookupState::Open)
        return isOverdue ? Obstacle::TimedOut : Obstacle::Waiting;
    if (lookup.state == LookupState::None)
        return Obstacle::NotAsked;
    return lookup.state == LookupState::Failed ? Obstacle::Failed : Obstacle::NoKeys;
}

Obstacle obstacleOfRead(const ComparedSecret &secret)
{
    const QStringList keys = secret.current.keys.value_or(QStringList());
    if (std::ranges::any_of(keys, [&](const QString &key) {
            return secret.current.stateOf(key) == ComparedState::Unknown;
        }))
        return Obstacle::NoValues;
    return secret.lookup.keyCount > keys.size() ? Obstacle::UnusableKeyNames : Obstacle::None;
}

/// Returns a note in which `%1` stands for the secrets.
QString noteAbout(Obstacle obstacle)
{
    switch (obstacle) {
    case Obstacle::None:
    case Obstacle::Waiting:
        break;
    case Obstacle::Forbidden:
        return u"You don't have permission to list %1."_s;
    case Obstacle::Locked:
        return u"Locked secrets can't be compared: %1."_s;
    case Obstacle::Offline:
        return u"No agent is online to read %1."_s;
    case Obstacle::NoKeyNames:
        return u"The agent for %1 doesn't report key names (SB_REPORT_KEY_NAMES)."_s;
    case Obstacle::TimedOut:
        return u"No agent read %1 in time. Try again later."_s;
    case Obstacle::Failed:
        return u"The agent couldn't read %1. An administrator can find the cause with “sbctl job "
               u"list”."_s;
    case Obstacle::NotAsked:
        return u"No agent was asked to read %1. You may have reached the rate limit for lookups. "
               u"Try again in a minute."_s;
    case Obstacle::NoKeys:
        return u"The agent didn't report the keys of %1. This happens if a secret is disabled, is "
               u"being changed, or has more than 1,000 keys."_s;
    case Obstacle::NoValues:
        return u"The agent didn't report the plain values of %1. Try again, and upgrade the agent "
               u"if this continues."_s;
    case Obstacle::UnusableKeyNames:
        return u"Some keys in %1 were left out, because their names can't be used in a request."_s;
    }
    return {};
}

bool canHoldTypes(const CurrentValues &secret)
{
    return !secret.isOneValue && !api::holdsOnlyText(secret.place.location.providerType, {}, {});
}

api::ComparedKey comparedKeyOf(const CurrentValues &secret, const QString &key,
                               const std::optional<api::PlainValue> &other)
{
    api::ComparedKey compared{.state = secret.stateOf(key),
                              .isListed = secret.isListed(key),
                              .value = secret.valueOf(key)};
    compared.text = compared.value ? plainValueText(*compared.value, other) : compared.state.text();
    return compared;
}

ComparisonOutcome outcomeOfKey(const api::ComparedKey &left, const api::ComparedKey &right,
                               bool comparesTypes)
{
    const auto isEither = [&](ComparedState state) {
        return left.state == state || right.state == state;
    };
    if (isEither(ComparedState::Unknown))
        return ComparisonOutcome::Unknown;
    if (isEither(ComparedState::Missing))
        return ComparisonOutcome::Different;
    if (isEither(ComparedState::Hidden))
        return ComparisonOutcome::Hidden;
    const bool isSame = comparesTypes ? left.value == right.value
                                      : left.value.value().text == right.value.value().text;
    return isSame ? ComparisonOutcome::Same : ComparisonOutcome::Different;
}

QString labelOfRow(const SecretPair &pair, const QString &key)
{
    if (pair.path.isEmpty())
        return key.isEmpty() ? u"(all keys)"_s : key;
    const bool isWhole =
        key == api::valueKey && (pair.left.current.isOneValue || pair.right.current.isOneValue);
    return isWhole || key.isEmpty() ? pair.path : QString(pair.path + u'/' + key);
}

void addRowsOf(const SecretPair &pair, std::vector<api::ComparisonRow> &rows)
{
    const CurrentValues &left = pair.left.current;
    const CurrentValues &right = pair.right.current;
    QStringList keys = left.keys.value_or(QStringList()) + right.keys.value_or(QStringList());
    keys.sort();
    keys.removeDuplicates();
    // A secret that wasn't read must not vanish from the table.
    if (keys.isEmpty() && ((!left.keys && !left.isAbsent) || (!right.keys && !right.isAbsent)))
        keys.append(u""_s);
    const bool comparesTypes = canHoldTypes(left) && canHoldTypes(right);
    for (const QString &key : std::as_const(keys)) {
        api::ComparisonRow row{
            .label = labelOfRow(pair, key),
            .secretPath = pair.path,
            .keyName = key,
            .left = comparedKeyOf(left, key, comparesTypes ? right.valueOf(key) : std::nullopt),
            .right = comparedKeyOf(right, key, comparesTypes ? left.valueOf(key) : std::nullopt)};
        row.outcome = outcomeOfKey(row.left, row.right, comparesTypes);
        rows.push_back(std::move(row));
    }
}

QString summaryOfRows(const api::Comparison &comparison)
{
    const auto countOf = [&](ComparisonOutcome outcome) {
        return std::ranges::count_if(comparison.rows,
                                     [&](const auto &row) { return row.outcome == outcome; });
    };
    QStringList sentences;
    if (!comparison.isComplete)
        sentences.append(u"The comparison is incomplete."_s);
    else if (!comparison.hasDifference)
        sentences.append(u"No differences found."_s);
    if (const auto same = countOf(ComparisonOutcome::Same); same > 0)
        sentences.append(countText(same, u"plain key"_s) +
                         (same == 1 ? u" is the same."_s : u" are the same."_s));
    if (const auto hidden = countOf(ComparisonOutcome::Hidden); hidden > 0)
        sentences.append(countText(hidden, u"hidden key"_s) +
                         (hidden == 1 ? u" was not compared."_s : u" were not compared."_s));
    return sentences.join(u' ');
}

} // namespace

ComparedSecret usablePartOf(ComparedSecret secret, const Caller &caller, core::Timestamp since,
                            core::Timestamp now)
{
    CurrentValues &current = secret.current;
    if (!maySeeCurrentValues(caller, current.place) || secret.isImpossible) {
        current.plainKeys.clear();
        current.values.clear();
    }
    const bool mayList = holdsFor(caller, model::permissions::secretList, current.place);
    const bool isRead = mayList && current.readAt >= since && (current.keys || current.isAbsent);
    if (!isRead)
        current = {.place = current.place,
                   .plainKeys = current.plainKeys,
                   .isAbsent = secret.isImpossible};
    // In these stores, the key `value` would create a single value, which is listed by its name.
    if (!current.keys)
        current.isOneValue = api::factsOf(current.place.location.providerType).hasValueKey;

    if (current.isAbsent)
        secret.obstacle = Obstacle::None;
    else if (isRead)
        secret.obstacle = obstacleOfRead(secret);
    else if (mayList)
        secret.obstacle = obstacleOfUnread(secret, now > since.plusSeconds(comparisonWaitSeconds));
    else
        secret.obstacle = Obstacle::Forbidden;
    return secret;
}

std::vector<PathPair> pairPaths(const QStringList &left, const QStringList &right)
{
    std::vector<PathPair> pairs;
    std::map<QString, std::pair<QStringList, QStringList>> othersByForm;
    for (const QString &path : left) {
        if (right.contains(path))
            pairs.push_back({.left = path, .right = path});
        else
            othersByForm[api::upperCasePath(path)].first.append(path);
    }
    for (const QString &path : right) {
        if (!left.contains(path))
            othersByForm[api::upperCasePath(path)].second.append(path);
    }
    for (const auto &[onLeft, onRight] : std::views::values(othersByForm)) {
        if (onLeft.size() == 1 && onRight.size() == 1) {
            pairs.push_back({.left = onLeft.first(), .right = onRight.first()});
            continue;
        }
        for (const QString &path : onLeft)
            pairs.push_back({.left = path});
        for (const QString &path : onRight)
            pairs.push_back({.right = path});
    }
    std::ranges::sort(pairs, std::less(), &PathPair::path);
    return pairs;
}

std::pair<QString, QString> titlesOf(const QString &left, const QString &right)
{
    static const QRegularExpression afterSeparator(u"(?<=[/:])"_s);
    static const QRegularExpression lastSeparator(u"[/:]$"_s);
    QStringList one = left.split(afterSeparator, Qt::SkipEmptyParts);
    QStringList other = right.split(afterSeparator, Qt::SkipEmptyParts);
    const auto haveSeveralParts = [&] { return one.size() > 1 && other.size() > 1; };
    while (haveSeveralParts() && one.first() == other.first()) {
        one.removeFirst();
        other.removeFirst();
    }
    while (haveSeveralParts() && one.last() == other.last()) {
        one.removeLast();
        other.removeLast();
    }
    // Here one name has a part that the other lacks, such as a store.
    if (one.size() != other.size())
        return {left, right};
    return {one.join(QString()).remove(lastSeparator), other.join(QString()).remove(lastSeparator)};
}

api::Comparison comparisonOf(const std::vector<SecretPair> &pairs, const QStringList &undiscovered)
{
    api::Comparison comparison;
    std::map<Obstacle, QStringList> names;
    for (const SecretPair &pair : pairs) {
        addRowsOf(pair, comparison.rows);
        for (const ComparedSecret *secret : {&pair.left, &pair.right})
            names[secret->obstacle].append(secret->name);
    }
    names.erase(Obstacle::None);
    comparison.isComplete = names.empty() && undiscovered.isEmpty();
    comparison.hasDifference = std::ranges::any_of(comparison.rows, [](const auto &row) {
        return row.outcome == ComparisonOutcome::Different;
    });
    comparison.summaryText = summaryOfRows(comparison);
    if (const auto waiting = names.extract(Obstacle::Waiting)) {
        const qsizetype total = 2 * std::ssize(pairs);
        comparison.isRefreshing = true;
        comparison.progressText =
            u"Checked %1 of %2 secrets"_s.arg(total - waiting.mapped().size()).arg(total);
    }

    for (const auto &[obstacle, secrets] : names)
        comparison.notes.append(noteAbout(obstacle).arg(core::quotedList(secrets)));
    if (!undiscovered.isEmpty())
        comparison.notes.append(u"No discovery has listed all of %1, so there may be more "
                                u"secrets."_s.arg(core::quotedList(undiscovered)));
    else if (!pairs.empty() && !pairs.front().path.isEmpty())
        comparison.notes.append(u"Secrets created directly in a store since its last discovery "
                                u"may not be included."_s);
    const auto isListedOnce = [](const auto &row) {
        return row.outcome == ComparisonOutcome::Hidden && row.left.isListed != row.right.isListed;
    };
    if (std::ranges::any_of(comparison.rows, isListedOnce))
        comparison.notes.append(u"Some keys are only plain on one side. To compare them, ask an "
                                u"administrator to list them for both."_s);
    const auto isListed = [](const auto &row) { return row.left.isListed || row.right.isListed; };
    if (comparison.isComplete && std::ranges::none_of(comparison.rows, isListed))
        comparison.notes.append(u"No values were compared. Either none of these keys is plain, or "
                                u"you don't have permission to see plain values."_s);
    return comparison;
}

} // namespace sb::domain
