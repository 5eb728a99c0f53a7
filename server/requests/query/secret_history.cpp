#include "server/requests/query/secret_history.h"

#include "server/inventory/secret_pages.h"
#include "server/inventory/team_rule.h"
#include "server/locks/lock_repository.h"
#include "server/platform/common/sentence_text.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/query/team_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/submit/undo_permission.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::HistoryKind;
using api::SecretHistoryEntry;
using core::Result;
using domain::AccessRequest;

namespace {

QString keysText(const QStringList &keys)
{
    constexpr qsizetype maxNamed = 3;
    QStringList parts;
    for (const QString &key : keys.mid(0, maxNamed))
        parts.append(core::quoted(key));
    if (keys.size() > maxNamed)
        parts.append(domain::countText(keys.size() - maxNamed, u"more key"_s));
    return core::enumeration(parts);
}

HistoryKind kindOf(const AccessRequest &request)
{
    if (request.status != api::RequestStatus::Executed)
        return HistoryKind::Unknown;
    if (request.undoesId)
        return HistoryKind::Undone;
    return request.isPatch() ? HistoryKind::Changed : HistoryKind::Read;
}

/// Returns phrases such as `changed “A”` and `removed “B”`. Skips verbs that have no keys.
QStringList phrasesWithKeys(std::initializer_list<std::pair<QString, QStringList>> keysByVerb)
{
    QStringList phrases;
    for (const auto &[verb, keys] : keysByVerb) {
        if (!keys.isEmpty())
            phrases.append(verb + u' ' + keysText(keys));
    }
    return phrases;
}

QStringList phrasesOfRead(const storage::ReadValues &values)
{
    const QStringList phrases = phrasesWithKeys({{u"saw"_s, values.revealed},
                                                 {u"can still reveal"_s, values.waiting},
                                                 {u"did not reveal"_s, values.deleted}});
    return phrases.isEmpty() ? QStringList{u"did not see any values"_s} : phrases;
}

QStringList phrasesOfPatch(const AccessRequest &request)
{
    if (api::isOfWholeSecret(request))
        return {u"replaced the whole secret"_s};
    QStringList added;
    const api::KeyChanges results = request.keyChanges.value_or(api::KeyChanges());
    for (const api::KeyChange &change : results.keys) {
        if (change.state == api::KeyState::New)
            added.append(change.keyName);
    }
    const QStringList notFound = api::keysNotFound(request);
    QStringList changed = request.targetKeys;
    changed.removeIf([&](const QString &key) {
        return request.removedKeys.contains(key) || added.contains(key);
    });
    QStringList removed = request.removedKeys;
    removed.removeIf([&](const QString &key) { return notFound.contains(key); });
    QStringList phrases =
        phrasesWithKeys({{u"changed"_s, changed}, {u"added"_s, added}, {u"removed"_s, removed}});
    if (removed.isEmpty() && !notFound.isEmpty())
        phrases.append(u"removed nothing"_s);
    return phrases;
}

/// Returns the text that follows the requester's name.
QString describeAction(const AccessRequest &request, HistoryKind kind,
                       const storage::ReadValues &values)
{
    if (request.deletesOrRestores())
        return kind == HistoryKind::Unknown
                   ? u"requested to %1. The outcome is unknown."_s.arg(domain::actionText(request))
                   : QString(api::changeText(request, api::Tense::Perfect) + u'.');
    if (api::createsDatabaseUser(request))
        return values.revealed.isEmpty()
                   ? u"got a temporary database user, but has not revealed it."_s
                   : u"got a temporary database user."_s;
    const QString keys = keysText(request.targetKeys);
    if (kind == HistoryKind::Unknown)
        return u"requested to change %1. The outcome is unknown."_s.arg(keys);
    if (kind == HistoryKind::Undone)
        return u"undid a change to %1."_s.arg(keys);
    QStringList phrases =
        kind == HistoryKind::Read ? phrasesOfRead(values) : phrasesOfPatch(request);
    const QStringList notFound = api::keysNotFound(request);
    // Always put a comma before the final “and”, because a phrase may contain an “and” of its own.
    const QString last = phrases.isEmpty() ? u"changed the secret"_s : phrases.takeLast();
    return (phrases.isEmpty() ? last : u"%1, and %2"_s.arg(phrases.join(u", "_s), last)) + u'.' +
           (notFound.isEmpty() ? QString()
                               : u" The secret did not contain %1."_s.arg(keysText(notFound)));
}

QString revealText(const storage::ReadValues &values)
{
    QStringList sentences;
    if (values.firstRevealAt)
        sentences.append(u"Revealed on %1."_s.arg(domain::timePlaceholder(*values.firstRevealAt)));
    if (values.waitingUntil)
        sentences.append(
            u"Available until %1."_s.arg(domain::timePlaceholder(*values.waitingUntil)));
    return sentences.join(u' ');
}

QString approvalText(const AccessRequest &request)
{
    if (request.emergency)
        return u"Emergency approval by %1."_s.arg(request.emergency->userName);
    if (request.accessRequestId)
        return u"Covered by approved timed access."_s;
    QStringList names;
    for (const api::Approval &vote : request.approvals.value()) {
        if (vote.decision == api::Decision::Approve && vote.counts)
            names.append(vote.approverName);
    }
    return names.isEmpty() ? u"No approval was required."_s
                           : u"Approved by %1."_s.arg(core::enumeration(names));
}

/// Moves `key` to the front of every list, because an entry's text only names the first few keys.
void nameFirst(const QString &key, AccessRequest &request, storage::ReadValues &values)
{
    const auto isKey = [&](const QString &name) { return name == key; };
    for (QStringList *keys : {&request.targetKeys, &request.removedKeys, &values.revealed,
                              &values.waiting, &values.deleted})
        std::ranges::stable_partition(*keys, isKey);
    if (request.keyChanges)
        std::ranges::stable_partition(request.keyChanges->keys, isKey, &api::KeyChange::keyName);
}

/// Clears or shortens the reasons of the requests that the caller only sees as a teammate.
void limitReasons(storage::Transaction &tx, const domain::Caller &caller,
                  const domain::ScopeTarget &place, const std::vector<storage::HistoryItem> &items,
                  QHash<QUuid, AccessRequest> &requests)
{
    std::optional<bool> isLocked;
    for (const storage::HistoryItem &item : items) {
        const auto request = requests.find(item.id);
        if (request == requests.end() || domain::maySee(caller, *request))
            continue;
        if (!isLocked)
            isLocked =
                domain::lockingAgentOf(storage::locks::listAt(tx, place.storeId, place.location))
                    .has_value();
        request->justification = item.sharesReason && !*isLocked
                                     ? domain::withoutCopySource(request->justification)
                                     : QString();
    }
}

SecretHistoryEntry entryOf(storage::Transaction &tx, AccessRequest request,
                           const storage::ReadValues &values, const domain::Caller &caller,
                           bool isOnTeam)
{
    const HistoryKind kind = kindOf(request);
    domain::hideUndo(caller, request, isOnTeam);
    return {.id = request.id,
            .kind = kind,
            .at = request.finishedAt.value(),
            .text = request.requesterName + u' ' + describeAction(request, kind, values),
            .laterText = revealText(values),
            .requestId = request.id,
            .mayOpenRequest = domain::maySee(caller, request),
            .setId = request.setId,
            .setSize = request.setSize,
            .requesterName = request.requesterName,
            .requesterEmail = request.requesterEmail,
            .keys = request.targetKeys,
            .deletesSecret = request.deletesSecret,
            .restoresSecret = request.restoresSecret,
            .revealedAt = values.firstRevealAt,
            .justification = request.justification,
            .approvalText = approvalText(request),
            .undo = request.undo,
            .mayUndo = offersUndo(tx, caller, request, isOnTeam)};
}

SecretHistoryEntry entryOf(const storage::HistoryItem &change)
{
    const QString what = change.outsideKind == "appeared"_L1 ? u"created"_s
                         : change.outsideKind == "gone"_L1   ? u"deleted"_s
                                                             : u"changed"_s;
    return {.id = change.id,
            .kind = HistoryKind::ChangedOutside,
            .at = change.at,
            .text = u"An agent detected that the secret was %1 outside Secret Broker. To see who "
                    u"did it, check the store's own log."_s.arg(what),
            .laterText = change.acknowledgedAt
                             ? u"%1 marked this as expected on %2."_s.arg(
                                   domain::withDoubledBraces(change.acknowledgedBy),
                                   domain::timePlaceholder(*change.acknowledgedAt))
                             : QString()};
}

} // namespace

Result<domain::Page<SecretHistoryEntry>> listSecretHistory(const UnitOfWork &unitOfWork,
                                                           const domain::CallContext &call,
                                                           const storage::HistoryFilter &filter,
                                                           const domain::PageRequest &page)
{
    return unitOfWork.read(
        [&](storage::Transaction &tx) -> Result<domain::Page<SecretHistoryEntry>> {
            const auto secret = findListableSecret(tx, call.actor, filter.secretId);
            if (!secret)
                return core::failure(secret);
            const bool isOnTeam = domain::isOnTeam(call.actor, secret->place);
            auto items =
                storage::listSecretHistory(tx, viewerOf(call.actor), isOnTeam, filter, page);
            QSet<QUuid> ids;
            for (const storage::HistoryItem &item : items.items)
                ids.insert(item.id);
            auto requests = storage::requests::findWithVotes(tx, ids);
            limitReasons(tx, call.actor, secret->place, items.items, requests);
            domain::Page<SecretHistoryEntry> history{.next = items.next};
            for (storage::HistoryItem &item : items.items) {
                AccessRequest request = requests.take(item.id);
                if (filter.key)
                    nameFirst(*filter.key, request, item.values);
                history.items.push_back(
                    item.outsideKind.isEmpty()
                        ? entryOf(tx, std::move(request), item.values, call.actor, isOnTeam)
                        : entryOf(item));
            }
            return history;
        });
}

} // namespace sb::services
