#include "cli/requests/view/inbox_view.h"

#include "cli/core/listing.h"
#include "cli/core/parsed_object.h"
#include "cli/core/value_text.h"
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
#include "shared/core/wording.h"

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

/// The requests that one row represents: a single request, or members of a set.
using RequestRow = std::vector<api::AccessRequest>;

/// Groups requests into rows, in order of first appearance. A set's members share a row, except for
/// corrected requests.
std::vector<RequestRow> rowsOfRequests(const std::vector<api::AccessRequest> &requests)
{
    std::vector<RequestRow> rows;
    QHash<QUuid, std::size_t> rowOfSet;
    for (const api::AccessRequest &request : requests) {
        const bool isFolded = request.set && !request.correctedById;
        const std::size_t at =
            isFolded ? rowOfSet.value(request.set->id, rows.size()) : rows.size();
        if (isFolded)
            rowOfSet.insert(request.set->id, at);
        if (at == rows.size())
            rows.emplace_back();
        rows[at].push_back(request);
    }
    for (RequestRow &row : rows)
        std::ranges::stable_sort(row, {}, &api::AccessRequest::createdAt);
    return rows;
}

std::vector<api::AccessRequest> requestsOfPage(const QJsonArray &page)
{
    std::vector<api::AccessRequest> requests;
    for (const QJsonValue row : page)
        requests.push_back(parsed<api::AccessRequest>(row.toObject()));
    return requests;
}

/// Returns whether the row has only some of a set's members, and all of those have running timed
/// access. In that case, the row must not count the other members, because their access may have
/// ended.
bool isPartOfAccess(const RequestRow &row)
{
    const core::Timestamp now = core::SystemClock().now();
    return row.front().set && std::cmp_less(row.size(), row.front().set->size) &&
           std::ranges::all_of(row, [&](const api::AccessRequest &member) {
               return api::hasRunningAccess(member, now);
           });
}

QString rowTitle(const RequestRow &row)
{
    const api::AccessRequest &request = row.front();
    if (row.size() > 1) {
        api::RequestSet set = request.set.value();
        if (isPartOfAccess(row)) {
            set.size = static_cast<int>(row.size());
            set.action = u"read %1 secrets"_s.arg(set.size);
        }
        return setTitle({.state = set, .members = row});
    }
    if (!request.summary)
        return requestTitle(request);
    return terminalSafe((request.deletesOrRestores() ? u"%1: %2 %3"_s : u"%1: %2 in %3"_s)
                            .arg(shortenedId(core::toText(request.id)), request.summary->action,
                                 request.summary->place));
}

/// Lists the row's secrets, for example as `a, b, c and 9 more`.
QString secretsOfRow(const RequestRow &row, const api::RequestSet &set)
{
    constexpr std::size_t maxNames = 3;
    QStringList names;
    for (std::size_t at = 0; at < std::min(row.size(), maxNames); ++at)
        names.append(terminalSafe(row[at].shownName()));
    const qsizetype total = isPartOfAccess(row) ? std::ssize(row) : set.counts.total();
    if (const qsizetype more = total - names.size(); more > 0)
        names.append(u"%1 more"_s.arg(more));
    return core::enumeration(names);
}

/// Returns the tags of all the row's requests, each once.
QStringList tagsOfRow(const RequestRow &row)
{
    QStringList tags;
    for (const api::AccessRequest &request : row)
        tags += bracketedTags(request);
    if (const auto &set = row.front().set; set && (row.size() == 1 || isPartOfAccess(row)))
        tags.append(u"[in a set of %1]"_s.arg(set->size));
    tags.removeDuplicates();
    return tags;
}

/// Returns the tag that marks a request as scheduled, or an empty string.
QString laterTagOf(const api::AccessRequest &request)
{
    const api::RequestSummary summary = request.summary.value_or(api::RequestSummary());
    const auto tag = std::ranges::find_if(
        summary.tags, [](const api::RequestTag &each) { return each.code == "later"_L1; });
    return tag == summary.tags.end() ? QString() : u"[%1]"_s.arg(terminalSafe(tag->text));
}

QString statusOfRow(const RequestRow &row)
{
    const QString status = statusText(row.front());
    const auto isSame = [&](const api::AccessRequest &each) { return statusText(each) == status; };
    if (row.size() == 1)
        return status;
    // Each access starts with its own first reveal, so show the one that lasts longest.
    const auto &longest = *std::ranges::max_element(row, {}, [](const api::AccessRequest &each) {
        return each.accessIsRunning.value_or(false) ? each.accessEndsAt : std::nullopt;
    });
    if (longest.accessSeconds && api::hasRunningAccess(longest, core::SystemClock().now()))
        return statusText(longest);
    const api::RequestSet &set = row.front().set.value();
    return std::cmp_equal(row.size(), set.size) && std::ranges::all_of(row, isSame)
               ? status
               : statusText({.status = statusOfSet(set)});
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
void printRequestRows(const RequestRow &row, const QStringList &tagList)
{
    const api::AccessRequest &request = row.front();
    const int width = terminalWidth().value_or(std::numeric_limits<int>::max());
    const QString indent = u"  "_s;
    const int room = width - cellsOf(indent);
    QString what = rowTitle(row);
    const QString who =
        terminalSafe(core::personText(request.requesterName, request.requesterEmail)) + u", "_s +
        relativeTime(request.createdAt, core::SystemClock().now());
    QStringList details;
    if (const QString tags = tagList.join(u' '); cellsOf(what) + 1 + cellsOf(tags) <= width)
        what = QString(what + u' ' + tags).trimmed();
    else if (!tags.isEmpty())
        details = markedRows(tags, room);
    details += markedRows(who, room);
    if (!request.justification.isEmpty()) {
        const QString why = u"“%1”"_s.arg(terminalSafe(request.justification.simplified()));
        if (const QString both = details.last() + u": "_s + why; cellsOf(both) <= room)
            details.last() = both;
        else
            details.append(cutAtEnd(why, room));
    }
    if (row.size() > 1) {
        const api::RequestSet &set = request.set.value();
        details += markedRows(secretsOfRow(row, set), room);
        // Spell out the set's state if it's incomplete or was only partly executed, because a
        // one-word status can't describe that.
        if (!set.isFull() || (set.counts.executed > 0 && !set.hasSucceeded()))
            details += markedRows(setStateText(set), room);
    } else if (const QString open = openGroupsText(request); !open.isEmpty()) {
        details += markedRows(terminalSafe(open), room);
    }
    print(markedRows(what, width).join(u'\n'));
    printIndented(details);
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
                                    {{contract::query_names::awaitsMe, u"true"_s}});
    if (!own)
        return printFailure(u"your own requests"_s, own.error());
    for (const QJsonValue row : own->value.toArray()) {
        const auto request = parsed<api::AccessRequest>(row.toObject());
        print((request.isPending()
                   ? u"Your request for %1 has a comment. To read it, run: sbctl show %2"_s
               : api::createsDatabaseUser(request)
                   ? u"Your database user for %1 is ready. To see it, run: sbctl reveal %2"_s
                   : u"Your values from %1 are ready. To see them, run: sbctl reveal %2"_s)
                  .arg(terminalSafe(request.shownName()), shortenedId(core::toText(request.id))));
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

void printRequests(const QJsonArray &rows)
{
    for (const RequestRow &row : rowsOfRequests(requestsOfPage(rows))) {
        const api::AccessRequest &request = row.front();
        const bool isOpen = request.isPending() || request.status == api::RequestStatus::Approved;
        QStringList tags{u"[%1]"_s.arg(terminalSafe(statusOfRow(row)))};
        tags += tagsOfRow(row);
        if (const auto start = api::waitsUntil(request, core::SystemClock().now());
            start && isOpen) {
            tags.removeAll(laterTagOf(request));
            tags.append(u"[not before %1]"_s.arg(api::laterText(*start)));
        }
        tags.removeDuplicates();
        printRequestRows(row, tags);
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
    std::vector<api::AccessRequest> requests = requestsOfPage(page.value.toArray());
    // The server sends the newest request first, but we want the oldest first within each urgency.
    std::ranges::reverse(requests);
    std::ranges::stable_sort(requests, std::ranges::greater(),
                             [](const api::AccessRequest &request) {
                                 return request.summary ? request.summary->urgency : 0;
                             });
    const std::vector<RequestRow> rows = rowsOfRequests(requests);
    for (const RequestRow &row : rows)
        printRequestRows(row, tagsOfRow(row));
    if (!requests.empty())
        print({});
    print(inboxCountText(rows.size(), !page.nextCursor.isEmpty(), isFiltered));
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
