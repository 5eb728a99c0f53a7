#include "server/requests/query/summary_rules.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/decide/similar_requests.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/access_text.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/person_text.h"
#include "shared/core/wording.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <array>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

const QString infoLevel = u"info"_s;
const QString warningLevel = u"warning"_s;
const QString dangerLevel = u"danger"_s;

struct ShortWarning
{
    QStringView code;
    QStringView text;
};

/// The warnings that get a tag. Other warnings only repeat what the request does, or only appear in
/// the response to its submission.
constexpr auto shortWarnings = std::to_array<ShortWarning>({
    {.code = u"similar_key", .text = u"similar key"},
    {.code = u"absent_key", .text = u"missing key"},
    {.code = u"malformed_json", .text = u"malformed JSON"},
    {.code = u"value_in_key", .text = u"“=” in a key"},
    {.code = u"binary_for_text", .text = u"binary value"},
    {.code = u"replaces_whole_secret", .text = u"all keys"},
    {.code = u"unseen_secret", .text = u"unknown secret"},
    {.code = u"unreadable_secret", .text = u"no readable value"},
    {.code = u"creates_json", .text = u"new JSON object"},
    {.code = u"creates_unencrypted", .text = u"unencrypted"},
    {.code = u"changed_outside", .text = u"changed outside"},
    {.code = u"changed_since", .text = u"changed since"},
    {.code = u"changed_by_colleague", .text = u"changed since"},
    {.code = u"undo_may_fail", .text = u"changed since"},
    {.code = u"exposes_hidden_value", .text = u"exposes a value"},
    {.code = u"weaker_rule", .text = u"weaker workflow"},
    {.code = u"ends_undo", .text = u"deleted secret"},
    {.code = u"deleted_secret", .text = u"deleted secret"},
    {.code = u"deleted_since", .text = u"deleted secret"},
    {.code = u"stricter_rule", .text = u"needs correction"},
    {.code = u"newer_change", .text = u"outdated"},
    {.code = u"newer_order", .text = u"outdated"},
    {.code = u"changed_in_store", .text = u"changed in store"},
    {.code = u"partial_undo", .text = u"partial undo"},
    {.code = u"other_request_waits", .text = u"competing request"},
    {.code = u"value_from_link", .text = u"value via link"},
    {.code = u"colleague_disabled", .text = u"colleague disabled"},
    {.code = u"requester_has_access", .text = u"requester has access"},
    {.code = u"requester_disabled", .text = u"requester disabled"},
    {.code = u"requester_lost_permission", .text = u"permission lost"},
    {.code = u"project_archived", .text = u"project archived"},
    {.code = u"environment_gone", .text = u"environment removed"},
    {.code = u"quorum_unreachable", .text = u"too few approvers"},
    {.code = u"no_agent_for_store", .text = u"unknown store"},
    {.code = u"no_live_agent", .text = u"no agent online"},
    {.code = u"no_generating_agent", .text = u"agent too old"},
    {.code = u"no_removing_agent", .text = u"agent too old"},
    {.code = u"no_undoing_agent", .text = u"agent too old"},
    {.code = u"no_deleting_agent", .text = u"agent too old"},
    {.code = u"no_agent_for_name", .text = u"agent too old"},
    {.code = u"no_agent_for_types", .text = u"agent too old"},
    {.code = u"earlier_change_waits", .text = u"queued"},
});

/// Whether the request reads a whole secret in a store whose secrets are usually a single value,
/// such as a parameter.
bool readsSingleValue(const api::AccessRequest &request)
{
    return !request.isPatch() && request.targetKeys.isEmpty() &&
           api::factsOf(request.targetProviderType).hasValueKey;
}

const QString reviewedEmergencyTag = u"emergency"_s;
const QString openEmergencyTag = u"emergency to review"_s;
const QString waitsForSetTag = u"waiting for its set"_s;

bool isUnfinished(const api::AccessRequest &request)
{
    return request.isPending() || request.status == api::RequestStatus::Approved;
}

qsizetype countNewKeys(const api::AccessRequest &request)
{
    if (!request.keyChanges || !isUnfinished(request))
        return 0;
    return std::ranges::count_if(request.keyChanges->keys, [](const api::KeyChange &key) {
        return key.state == api::KeyState::New;
    });
}

QString newKeysTag(qsizetype count)
{
    return count == 1 ? u"new key"_s : u"%1 new keys"_s.arg(count);
}

/// Puts the most severe tags first, because clients that run out of room hide the last ones.
void sortBySeverity(std::vector<api::RequestTag> &tags)
{
    std::ranges::stable_sort(tags, {}, [](const api::RequestTag &tag) {
        return tag.level == dangerLevel ? 0 : tag.level == warningLevel ? 1 : 2;
    });
}

/// Returns the folder that contains all the secrets, with its trailing slash, or an empty string.
QString commonFolderOf(const QStringList &names)
{
    QString folder = names.value(0);
    for (const QString &name : names)
        folder.truncate(std::ranges::mismatch(std::as_const(folder), name).in1 - folder.cbegin());
    folder.truncate(folder.lastIndexOf(u'/') + 1);
    // A slash before the colon belongs to the store, as in `vault/eu:app`.
    const bool endsInStore = !folder.contains(u':') && names.value(0).contains(u':');
    return endsInStore || folder == u"/"_s ? QString() : folder;
}

/// Returns e.g. `a, b, c and 9 more`.
QString firstNamesText(const QStringList &names, qsizetype total)
{
    constexpr qsizetype maxNames = 3;
    QStringList shown = names.mid(0, maxNames);
    if (const qsizetype more = total - shown.size(); more > 0)
        shown.append(u"%1 more"_s.arg(more));
    return core::enumeration(shown);
}

std::vector<api::RequestTag> tagsOf(const api::AccessRequest &request, core::Timestamp now)
{
    std::vector<api::RequestTag> tags;
    const auto add = [&](bool holds, const QString &text, const QString &level,
                         const QString &code = {}) {
        if (holds && !std::ranges::contains(tags, text, &api::RequestTag::text))
            tags.push_back({.text = text, .level = level, .code = code});
    };
    add(request.isToReview(), openEmergencyTag, dangerLevel);
    add(request.isUrgent, u"urgent"_s, warningLevel);
    add(!request.outcome.isEmpty() && request.outcome == unknownOutcome, u"outcome unknown"_s,
        dangerLevel);
    add(!request.rolloutFailure.isEmpty(), u"rollout failed"_s, dangerLevel, u"rollout_failed"_s);
    add(request.colleagueComment.has_value(), u"comment"_s, warningLevel, u"comment"_s);
    add(request.hasValueProblem(), u"value problem"_s, warningLevel, u"value_problem"_s);
    add(request.emergency && !request.isToReview(), reviewedEmergencyTag, infoLevel);
    add(request.deletesOrRestores(), nounOfPatch(request), warningLevel);
    add(hasDeletedOtherVersion(request), u"different version"_s, dangerLevel);
    add(request.undoesId && !request.restoresSecret, u"undo"_s, warningLevel);
    add(request.undo.has_value(), u"undone"_s, infoLevel);
    add(!request.removedKeys.isEmpty(), u"removal"_s, warningLevel);
    add((request.targetKeys.isEmpty() && !request.deletesOrRestores() &&
         !readsSingleValue(request)) ||
            api::isWholeValue(request.targetProviderConfig),
        u"all keys"_s, warningLevel);
    if (request.accessSeconds)
        add(true, u"access for "_s + api::accessLengthText(*request.accessSeconds), warningLevel);
    if (!isUnfinished(request))
        return tags;
    const qsizetype newKeys = countNewKeys(request);
    add(newKeys > 0, newKeysTag(newKeys), infoLevel);
    add(api::waitsUntil(request, now).has_value(), u"later"_s, infoLevel, u"later"_s);
    add(request.lacksValues(), u"waiting for a value"_s, infoLevel);
    add(request.waitsForSet.value_or(false), waitsForSetTag, infoLevel);
    for (const ShortWarning &one : shortWarnings) {
        if (request.warnings.contains(one.code))
            add(true, one.text.toString(), model::warningLevel(one.code.toString()));
    }
    return tags;
}

/// Returns the request's urgency, where higher is more urgent. Reads rank above changes because
/// someone is actively waiting for them. Nobody is waiting for a scheduled change.
int urgencyOf(const api::AccessRequest &request, core::Timestamp now)
{
    if (request.isUrgent)
        return 5;
    if (request.isToReview())
        return 4;
    if (!request.isPending())
        return 0;
    if (!request.isPatch())
        return 3;
    return request.lacksValues() || api::waitsUntil(request, now) ? 1 : 2;
}

/// Returns the words after `wants` or `requested`.
QString requestedAction(const api::AccessRequest &request)
{
    if (createsDatabaseUser(request))
        return u"a temporary database user with the role "_s + request.shownName();
    if (!request.deletesOrRestores())
        return u"to "_s + actionBeforeName(request) + u' ' + request.shownName();
    const bool showsVersion = api::factsOf(request.targetProviderType).hasReadableVersions;
    // The console finds the secret's name by the words `with all` that follow it.
    return u"to %1 %2 with all its keys%3"_s.arg(
        request.deletesSecret ? u"DELETE"_s : u"restore"_s, request.shownName(),
        showsVersion ? QString(u", version "_s + request.targetVersion) : QString());
}

} // namespace

QString shortName(const QString &name, const QString &email)
{
    // Go through personText, which shortens a long name and drops one that looks like an email
    // address, and then strip the address that it appends.
    const QString whole = core::personText(name, email);
    return whole == email || email.isEmpty() ? whole : whole.chopped(email.size() + 3);
}

QString actionText(const api::AccessRequest &request)
{
    const qsizetype count = request.targetKeys.size();
    const qsizetype removed = request.removedKeys.size();
    const auto keys = [](qsizetype number) { return countText(number, u"key"_s); };
    if (createsDatabaseUser(request))
        return u"get a temporary database user"_s;
    if (readsSingleValue(request))
        return u"read the value"_s;
    if (!request.isPatch())
        return count == 0 ? u"read all keys"_s : u"read "_s + keys(count);
    if (request.deletesOrRestores())
        return nounOfPatch(request) + u" the secret"_s;
    if (request.undoesId)
        return u"undo a change"_s;
    if (api::isWholeValue(request.targetProviderConfig))
        return u"replace all content"_s;
    if (removed == 0)
        return u"change "_s + keys(count);
    return removed == count
               ? u"remove "_s + keys(count)
               : u"change %1 and remove %2"_s.arg(keys(count - removed), keys(removed));
}

QString actionBeforeName(const api::AccessRequest &request)
{
    return actionText(request) + (readsSingleValue(request) ? u" of"_s : u" in"_s);
}

QString nounOfPatch(const api::AccessRequest &request)
{
    if (request.deletesOrRestores())
        return request.deletesSecret ? u"delete"_s : u"restore"_s;
    return u"change"_s;
}

QString environmentText(const api::AccessRequest &request, QStringView projectName)
{
    QStringList parts{projectName.toString(), request.environment.value_or(QString())};
    parts.removeAll(QString());
    return parts.join(u'/');
}

api::RequestSummary summaryOf(const api::AccessRequest &request, core::Timestamp now)
{
    api::RequestSummary summary{.action = actionText(request),
                                .place = request.shownName(),
                                .tags = tagsOf(request, now),
                                .urgency = urgencyOf(request, now)};
    summary.sentence = shortName(request.requesterName, request.requesterEmail) +
                       (request.isPending() ? u" wants "_s : u" requested "_s) +
                       requestedAction(request) + u'.';
    summary.isRoutine = request.isPatch() && std::ranges::all_of(summary.tags, [](const auto &tag) {
                            return tag.level == infoLevel;
                        });
    if (request.isProduction())
        summary.tags.insert(
            summary.tags.begin(),
            {.text = u"Production"_s, .level = warningLevel, .code = u"production"_s});
    sortBySeverity(summary.tags);
    if (request.isPending() && request.mayDecide)
        summary.similarityKey = similarityKeyOf(request);
    return summary;
}

void addUnremovedUserTag(api::RequestSummary &summary)
{
    summary.tags.insert(summary.tags.begin(),
                        {.text = u"user not removed"_s, .level = dangerLevel});
}

void SetSummary::add(const api::AccessRequest &member, core::Timestamp now)
{
    const api::RequestSummary own = summaryOf(member, now);
    const qsizetype newKeys = countNewKeys(member);
    m_names.append(own.place);
    m_newKeys += newKeys;
    m_urgency = std::max(m_urgency, own.urgency);
    for (const api::RequestTag &tag : own.tags) {
        if (tag.text != waitsForSetTag && tag.text != newKeysTag(newKeys) &&
            !std::ranges::contains(m_tags, tag))
            m_tags.push_back(tag);
    }
}

api::RequestSummary SetSummary::describe(const api::AccessRequest &entry) const
{
    const api::RequestSet &set = entry.set.value();
    // Hidden members may be anywhere, so only name a folder if there are none.
    const QString folder =
        m_names.size() == set.counts.total() ? commonFolderOf(m_names) : QString();
    // The reader may be able to see only a request that a correction has replaced.
    const QStringList names = m_names.isEmpty() ? QStringList{entry.shownName()} : m_names;
    api::RequestSummary summary{
        .action = set.action,
        .place = folder.isEmpty() ? firstNamesText(names, set.counts.total()) : folder,
        .urgency = m_urgency};
    summary.sentence =
        u"%1 %2 to %3%4 %5."_s.arg(shortName(entry.requesterName, entry.requesterEmail),
                                   set.counts.pending > 0 ? u"wants"_s : u"requested"_s, set.action,
                                   folder.isEmpty() ? u":"_s : u" in"_s, summary.place);
    std::vector<api::RequestTag> tags = m_tags;
    if (m_newKeys > 0)
        tags.push_back({.text = newKeysTag(m_newKeys), .level = infoLevel});
    sortBySeverity(tags);
    const auto has = [&](const QString &text) {
        return std::ranges::contains(summary.tags, text, &api::RequestTag::text);
    };
    for (const api::RequestTag &tag : tags) {
        if (!has(tag.text) && !(tag.text == reviewedEmergencyTag && has(openEmergencyTag)))
            summary.tags.push_back(tag);
    }
    return summary;
}

} // namespace sb::domain
