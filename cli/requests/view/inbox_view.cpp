#include "cli/requests/view/inbox_view.h"

#include "cli/core/listing.h"
#include "cli/core/parsed_object.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/access_text.h"
#include "shared/api/later_text.h"
#include "shared/contract/routes.h"
#include "shared/core/clock.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

using SimilarRequests = std::vector<api::AccessRequest>;

/// Groups the routine requests that have the same similarity key, in order of first appearance.
/// Every other request is a group of its own.
std::vector<SimilarRequests> groupsOfSimilar(const std::vector<api::AccessRequest> &requests)
{
    std::vector<SimilarRequests> groups;
    QHash<QString, std::size_t> groupOfKey;
    for (const api::AccessRequest &request : requests) {
        const QString key = request.summary && request.summary->isRoutine
                                ? request.summary->similarityKey
                                : QString();
        const std::size_t at = groupOfKey.value(key, groups.size());
        if (!key.isEmpty())
            groupOfKey.insert(key, at);
        if (at == groups.size())
            groups.emplace_back();
        groups[at].push_back(request);
    }
    return groups;
}

std::vector<api::AccessRequest> requestsOfPage(const QJsonArray &page)
{
    std::vector<api::AccessRequest> requests;
    for (const QJsonValue row : page)
        requests.push_back(parsed<api::AccessRequest>(row.toObject()));
    return requests;
}

/// True if the entry's summary names a folder, which the server only does if the caller can see
/// every member. Otherwise, it lists the secrets.
bool isSetInFolder(const api::AccessRequest &entry)
{
    return entry.summary && entry.summary->place.endsWith(u'/');
}

/// Parses a page that was fetched with `fold_sets`. A set's entry is its newest matching member,
/// but people know it by the set's ID, so it gets that ID if the caller is sure to be able to look
/// it up.
std::vector<api::AccessRequest> entriesOfFoldedPage(Session &session, const QJsonArray &page)
{
    std::vector<api::AccessRequest> entries = requestsOfPage(page);
    std::optional<QUuid> callerId;
    const auto isOwn = [&](const api::AccessRequest &entry) {
        if (!callerId)
            callerId =
                QUuid(session.get(contract::pathOf(contract::routes::me)).value[u"id"].toString());
        return entry.requesterId == callerId;
    };
    for (api::AccessRequest &entry : entries) {
        if (entry.set && (isSetInFolder(entry) || isOwn(entry)))
            entry.id = entry.set->id;
    }
    return entries;
}

/// Returns the title of a request, or of its whole set if the list folds sets.
QString rowTitle(const api::AccessRequest &request, bool isSet)
{
    if (!request.summary)
        return requestTitle(request);
    const bool listsSecrets = isSet && !isSetInFolder(request);
    const QString pattern = request.deletesOrRestores() ? u"%1: %2 %3"_s
                            : listsSecrets              ? u"%1: %2: %3"_s
                                                        : u"%1: %2 in %3"_s;
    return terminalSafe(
        pattern.arg(shortIdOf(request.id), request.summary->action, request.summary->place));
}

/// Returns the tag that marks a request as scheduled, or an empty string.
QString laterTagOf(const api::AccessRequest &request)
{
    const api::RequestSummary summary = request.summary.value_or(api::RequestSummary());
    const auto tag = std::ranges::find_if(
        summary.tags, [](const api::RequestTag &each) { return each.code == "later"_L1; });
    return tag == summary.tags.end() ? QString() : u"[%1]"_s.arg(terminalSafe(tag->text));
}

/// Returns the status of the set that `entry` stands for.
QString statusOfFoldedSet(const api::AccessRequest &entry)
{
    const api::RequestSet &set = entry.set.value();
    if (!set.statusText.isEmpty())
        return set.statusText;
    // The remaining time of an access, or values to reveal, say more than `executed`.
    const bool hasValues =
        entry.isReadyToReveal() || api::hasRunningAccess(entry, core::SystemClock().now());
    return hasValues && set.counts.open() == 0 ? statusText(entry)
                                               : statusText({.status = set.status});
}

QString requesterAndAge(const api::AccessRequest &request)
{
    return terminalSafe(core::personText(request.requesterName, request.requesterEmail)) + u", "_s +
           relativeTime(request.createdAt, core::SystemClock().now());
}

QString quotedReason(const api::AccessRequest &request)
{
    return u"“%1”"_s.arg(terminalSafe(request.justification.simplified()));
}

/// Returns a sentence such as `Waiting for “security” (Ana, Ben).`, or an empty string.
QString openGroupsText(const api::AccessRequest &request)
{
    if (!request.isPending() || !request.quorum || request.quorum->waitsFor.isEmpty())
        return {};
    QStringList people;
    bool hasMore = false;
    for (const api::GroupVotes &group : request.quorum->groups) {
        people += group.approvers;
        hasMore = hasMore || group.hasMoreApprovers;
    }
    people.removeDuplicates();
    if (hasMore)
        people.append(u"…"_s);
    return u"Waiting for %1%2."_s.arg(request.quorum->waitsFor,
                                      people.isEmpty() ? QString()
                                                       : u" (%1)"_s.arg(people.join(u", "_s)));
}

/// Prints one row. Only the reason is truncated, and names that are too long wrap to the next line.
/// The requester's email address is always shown, because a display name could be someone else's.
void printRequestRows(const api::AccessRequest &request, bool isSet, const QStringList &tagList)
{
    const int width = terminalWidth().value_or(std::numeric_limits<int>::max());
    const QString indent = u"  "_s;
    const int room = width - cellsOf(indent);
    QString what = rowTitle(request, isSet);
    QStringList details;
    if (const QString tags = tagList.join(u' '); cellsOf(what) + 1 + cellsOf(tags) <= width)
        what = QString(what + u' ' + tags).trimmed();
    else if (!tags.isEmpty())
        details = markedRows(tags, room);
    details += markedRows(requesterAndAge(request), room);
    if (!request.justification.isEmpty()) {
        const QString why = quotedReason(request);
        if (const QString both = details.last() + u": "_s + why; cellsOf(both) <= room)
            details.last() = both;
        else
            details.append(cutAtEnd(why, room));
    }
    if (isSet) {
        const api::RequestSet &set = request.set.value();
        // A short status can't say what failed, who rejected the set, or what was undone.
        if (!set.statusText.isEmpty() || set.counts.rejected > 0 || request.undo)
            details += markedRows(setStateText(set), room);
    } else if (const QString open = openGroupsText(request); !open.isEmpty()) {
        details += markedRows(terminalSafe(open), room);
    }
    print(markedRows(what, width).join(u'\n'));
    printIndented(details);
}

/// Prints a heading with the requester, and then one line for each request.
void printSimilarRequests(const SimilarRequests &requests)
{
    const int width = terminalWidth().value_or(std::numeric_limits<int>::max());
    const int room = width - 2;
    print(markedRows(u"%1 similar requests from %2"_s.arg(QString::number(requests.size()),
                                                          requesterAndAge(requests.front())),
                     width)
              .join(u'\n'));
    QString previousReason;
    for (const api::AccessRequest &request : requests) {
        printIndented(markedRows(
            (QStringList{rowTitle(request, false)} + bracketedTags(request)).join(u' '), room));
        if (std::exchange(previousReason, request.justification) != request.justification)
            print(u"    "_s + (request.justification.isEmpty()
                                   ? u"No reason given"_s
                                   : cutAtEnd(quotedReason(request), room - 2)));
    }
    print(u"  To approve them together: sbctl approve %1 --alike"_s.arg(
        shortIdOf(requests.front().id)));
}

QString inboxCountText(std::size_t count, bool hasMore, bool isFiltered)
{
    if (count == 0 && !hasMore)
        return isFiltered ? u"No matching requests are waiting for you."_s
                          : u"No requests are waiting for you."_s;
    const QString noun = count == 1 ? u"request is waiting"_s : u"requests are waiting"_s;
    return u"%1%2 %3 for you%4"_s.arg(hasMore ? u"At least "_s : QString(), QString::number(count),
                                      noun, isFiltered ? u" (filtered)."_s : u"."_s);
}

void printOwnTasks(Session &session)
{
    const auto printFailure = [](const QString &what, const client::ApiError &error) {
        printNote(terminalSafe(u"Could not check %1: %2"_s.arg(what, error.toText())));
    };
    const auto wanted = session.tryGet(contract::pathOf(contract::routes::wantedValues));
    if (wanted && !wanted->value.toArray().isEmpty())
        print(u"Someone asked you for a value. To see the details, run: sbctl value list"_s);
    if (!wanted)
        printFailure(u"whether anyone asked you for a value"_s, wanted.error());
    const auto own = session.tryGet(contract::pathOf(contract::routes::requests),
                                    {{contract::query_names::awaitsMe, u"true"_s},
                                     {contract::query_names::withSummary, u"true"_s},
                                     {contract::query_names::foldSets, u"true"_s}});
    if (!own)
        return printFailure(u"your own requests"_s, own.error());
    for (const QJsonValue row : own->value.toArray()) {
        const auto request = parsed<api::AccessRequest>(row.toObject());
        if (request.set) {
            print(terminalSafe(u"Your set (%1) has %2. To see it, run: sbctl show %3"_s.arg(
                request.set->action, request.isPending() ? u"a comment"_s : u"values to reveal"_s,
                shortIdOf(request.set->id))));
            continue;
        }
        print((request.isPending()
                   ? u"Your request for %1 has a comment. To read it, run: sbctl show %2"_s
               : api::createsDatabaseUser(request)
                   ? u"Your database user for %1 is ready. To see it, run: sbctl reveal %2"_s
                   : u"Your values from %1 are ready. To see them, run: sbctl reveal %2"_s)
                  .arg(terminalSafe(request.shownName()), shortIdOf(request.id)));
    }
}

} // namespace

QStringList bracketedTags(const api::AccessRequest &request)
{
    QStringList tags;
    if (!request.summary) {
        if (request.isProduction())
            tags.append(u"[Production]"_s);
        if (request.isToReview())
            tags.append(u"[! emergency to review]"_s);
        return tags;
    }
    for (const api::RequestTag &tag : request.summary->tags)
        tags.append(
            (tag.level == "danger"_L1 ? u"[! %1]"_s : u"[%1]"_s).arg(terminalSafe(tag.text)));
    return tags;
}

void printSummary(const api::AccessRequest &request)
{
    const auto width = terminalWidth();
    const QString sentence =
        request.summary ? terminalSafe(request.summary->sentence) : requestTitle(request);
    const QString tags = bracketedTags(request).join(u' ');
    QStringList rows = markedRows(QString(sentence + u' ' + tags).trimmed(), width);
    // If the line wraps, put the tags on a line of their own, because a break inside a tag would
    // separate it from its `!`.
    if (rows.size() > 1 && !tags.isEmpty())
        rows = markedRows(sentence, width) + markedRows(tags, width);
    print(rows.join(u'\n') + u'\n');
}

void printRequests(Session &session, const QJsonArray &rows, bool foldsSets)
{
    for (const api::AccessRequest &request :
         foldsSets ? entriesOfFoldedPage(session, rows) : requestsOfPage(rows)) {
        const bool isSet = foldsSets && request.set;
        const auto status = isSet ? request.set->status : request.status;
        const bool isOpen =
            status == api::RequestStatus::Pending || status == api::RequestStatus::Approved;
        QStringList tags{
            u"[%1]"_s.arg(terminalSafe(isSet ? statusOfFoldedSet(request) : statusText(request)))};
        tags += bracketedTags(request);
        if (request.set && !isSet)
            tags.append(u"[in a set of %1]"_s.arg(request.set->size));
        if (isSet && request.set->openUndoId)
            tags.append(u"[undo pending]"_s);
        if (const auto start = api::waitsUntil(request, core::SystemClock().now());
            start && isOpen) {
            tags.removeAll(laterTagOf(request));
            tags.append(u"[not before %1]"_s.arg(api::laterText(*start)));
        }
        tags.removeDuplicates();
        printRequestRows(request, isSet, tags);
    }
}

void noteDeletesAndRestores(const QJsonArray &rows)
{
    for (const QJsonValue row : rows) {
        if (const auto request = parsed<api::AccessRequest>(row.toObject());
            request.deletesOrRestores())
            printError(u"Listed as “patch”: "_s + requestTitle(request));
    }
}

int showInbox(Session &session, const client::JsonResponse &page, bool isFiltered)
{
    std::vector<api::AccessRequest> requests = entriesOfFoldedPage(session, page.value.toArray());
    // The server sends the newest request first, but we want the oldest first within each urgency.
    std::ranges::reverse(requests);
    std::ranges::stable_sort(requests, std::ranges::greater(),
                             [](const api::AccessRequest &request) {
                                 return request.summary ? request.summary->urgency : 0;
                             });
    for (const SimilarRequests &group : groupsOfSimilar(requests)) {
        const api::AccessRequest &first = group.front();
        if (group.size() > 1)
            printSimilarRequests(group);
        else
            printRequestRows(first, first.set.has_value(), bracketedTags(first));
    }
    if (!requests.empty())
        print({});
    print(inboxCountText(requests.size(), !page.nextCursor.isEmpty(), isFiltered));
    if (!std::ranges::all_of(requests, &api::AccessRequest::isToReview))
        print(u"Next: sbctl show ID, sbctl approve ID, or sbctl reject ID"_s);
    if (std::ranges::any_of(requests, &api::AccessRequest::isToReview)) {
        const bool hasSet = std::ranges::any_of(requests, [](const api::AccessRequest &request) {
            return request.set && request.isToReview();
        });
        print(
            u"To review an emergency approval: sbctl show ID, then sbctl request review ID%1 --comment TEXT"_s
                .arg(hasSet ? u" --set"_s : QString()));
    }
    printOwnTasks(session);
    printHowToContinue(page);
    return exit_codes::done;
}

} // namespace sb::cli
