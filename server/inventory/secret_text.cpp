#include "server/inventory/secret_text.h"

#include "server/platform/common/sentence_text.h"
#include "shared/api/quorum.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

api::RequestTag dueTag(const Due &due, core::Timestamp now)
{
    constexpr std::int64_t day = 24LL * 3600;
    const std::int64_t left = due.at.value().seconds() - now.seconds();
    if (*due.at <= now) {
        const QString length =
            (due.mayBeEarlier ? u"at least "_s : QString()) + countText(-left / day, u"day"_s);
        return {.text = left > -day ? u"overdue"_s : QString(length + u" overdue"_s),
                .level = u"warning"_s};
    }
    if (left < day)
        return {.text = u"due within a day"_s, .level = u"info"_s};
    // Round to the nearest day, so that a week that has just started has 7 days left rather than 6.
    return {.text = u"due in "_s + countText((left + day / 2) / day, u"day"_s) +
                    (due.mayBeEarlier ? u" or earlier"_s : QString()),
            .level = u"info"_s};
}

} // namespace

std::vector<api::RequestTag> secretTags(const SecretAlarms &alarms, core::Timestamp now)
{
    // A secret is tagged as due this far ahead, which is also when monitoring notifications start
    // to list it.
    constexpr std::int64_t soonSeconds = 30LL * 24 * 3600;
    std::vector<api::RequestTag> tags;
    if (alarms.isDeleted)
        tags.push_back({.text = u"deleted"_s, .level = u"info"_s});
    else if (alarms.isMissing)
        tags.push_back({.text = u"missing"_s, .level = u"warning"_s});
    if (alarms.due.at && *alarms.due.at <= now.plusSeconds(soonSeconds))
        tags.push_back(dueTag(alarms.due, now));
    if (alarms.changeWaits)
        tags.push_back({.text = u"change pending"_s, .level = u"info"_s});
    if (alarms.isChangedOutside)
        tags.push_back({.text = u"changed outside"_s, .level = u"danger"_s});
    return tags;
}

QString alarmsText(const api::SecretsSummary &summary)
{
    const std::int64_t waiting = summary.overdueWithChange;
    QStringList sentences;
    if (summary.overdue > 0) {
        QString changes = u", %1 of which %2 a pending change"_s.arg(
            QString::number(waiting), waiting == 1 ? u"has"_s : u"have"_s);
        if (summary.overdue == 1)
            changes = u", with a pending change"_s;
        sentences.append(u"%1 overdue%2."_s.arg(QString::number(summary.overdue),
                                                waiting > 0 ? changes : QString()));
    }
    if (summary.changedOutside > 0)
        sentences.append(u"%1 changed outside."_s.arg(summary.changedOutside));
    return sentences.join(u' ');
}

QString unsearchedKeysText(std::int64_t secretCount)
{
    return secretCount == 0
               ? QString()
               : u"Keys are unknown for %1."_s.arg(countText(secretCount, u"secret"_s));
}

bool isFresh(core::Timestamp knownAt, core::Timestamp now)
{
    return now < knownAt.plusSeconds(3600);
}

QString unknownKeysText(const SecretFacts &facts)
{
    return facts.isRefreshing
               ? u"The secret's keys are not known yet. Waiting for an agent to look them up."_s
               : u"The secret's keys are unknown."_s;
}

QString keysText(const SecretFacts &facts, core::Timestamp now)
{
    if (!facts.knownAt)
        return unknownKeysText(facts);
    const QString time = isFresh(*facts.knownAt, now)
                             ? QString()
                             : QString(u", as of "_s + timePlaceholder(*facts.knownAt));
    if (facts.isAbsent)
        return u"The secret does not exist%1."_s.arg(time);
    if (!facts.jsonError.isEmpty())
        return u"The secret contains malformed JSON (%1)%2. The key “value” represents the entire "
               u"document."_s.arg(withDoubledBraces(facts.jsonError), time);
    if (facts.isOneValue)
        return u"The secret holds a single value%1. In requests, use the key “value”."_s.arg(time);
    const qsizetype hidden = facts.keyCount - facts.keys.size();
    return u"%1%2."_s.arg(countText(facts.keyCount, u"key"_s), time) +
           (hidden > 0 ? u" %1 of them cannot be used in requests."_s.arg(hidden) : QString());
}

QString deletionText(const SecretDeletion &deletion, bool mayRequest)
{
    const QString action = u"%1 it on %2."_s.arg(
        deletion.isCertain ? u"deleted"_s : u"may have deleted"_s, timePlaceholder(deletion.at));
    if (!mayRequest)
        return u"A request %1 Anyone allowed to request this secret's deletion can also request an "
               u"undo."_s.arg(action);
    // Print the full ID, because sbctl only completes the IDs of requests that the reader may see.
    return u"A request by %1 %2 To request an undo, run: sbctl request undo %3"_s.arg(
        withDoubledBraces(core::personText(deletion.requesterName, deletion.requesterEmail)),
        action, core::toText(deletion.requestId));
}

QString deletedByText(const SecretDeletion &deletion, bool mayRequest)
{
    const QString who = mayRequest
                            ? core::personText(deletion.requesterName, deletion.requesterEmail)
                            : u"a request"_s;
    return u"%1 by %2 on %3."_s.arg(deletion.isCertain ? u"Deleted"_s : u"Possibly deleted"_s,
                                    withDoubledBraces(who), timePlaceholder(deletion.at));
}

QString dueText(const Due &due, std::int64_t maxAgeSeconds, core::Timestamp now)
{
    using api::DueSource;
    constexpr std::int64_t secondsOfDay = 24LL * 3600;
    if (!due.at)
        return due.source == DueSource::Never ? u"Never due."_s : QString();
    const QString when = (*due.at <= now ? u"Overdue since "_s : u"Due on "_s) +
                         timePlaceholder(*due.at) +
                         (due.mayBeEarlier ? u" or earlier"_s : QString());
    if (due.source == DueSource::OwnDate)
        return when + u" (date set for this secret)."_s;
    if (due.source == DueSource::Store)
        return when + u" (date set in its store)."_s;
    if (maxAgeSeconds % secondsOfDay != 0)
        return when + u" (based on its environment's maximum age)."_s;
    return when + u" (its environment's maximum age is %1)."_s.arg(
                      countText(maxAgeSeconds / secondsOfDay, u"day"_s));
}

QString leastAgeText(core::Timestamp changedAt, core::Timestamp now)
{
    return timePlaceholder(changedAt) + u" or earlier. "_s + leastAgeSentence(changedAt, now);
}

QString approvalText(const Resolution &resolution)
{
    const auto rules = snapshotOf(resolution);
    if (!rules)
        return u"No workflow applies, so no one can approve."_s;
    const int needed = api::approvalsNeeded(*rules);
    QString who = needed == 0 ? u"No approval"_s : countText(needed, u"approval"_s);
    if (!rules->furtherGroups.empty())
        who = api::groupsText(api::groupsOf(*rules));
    else if (needed > 0)
        who += u" from "_s + api::groupName(rules->approverRoleName);
    return withDoubledBraces(who + u'.');
}

} // namespace sb::domain
