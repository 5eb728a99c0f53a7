#include "cli/requests/watch/request_watch.h"

#include "cli/locks/order_view.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_view.h"
#include "cli/requests/watch/request_waiter.h"
#include "cli/terminal/interruption.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Prints the final details of a request that has ended. Returns the exit code.
int showEnd(Session &session, const api::AccessRequest &request)
{
    const bool isDone = request.status == api::RequestStatus::Executed;
    warnOfValues(request);
    if (!isForPrograms(session)) {
        if (!isDone)
            return exit_codes::refused;
        printIndented(keyLinesOf(request));
        if (!request.isPatch())
            print(u"Next: sbctl reveal "_s + shortIdOf(request.id));
        return executionOf(request).value_or(OrderExecution()).exitCode;
    }
    if (session.form() == OutputForm::Json)
        (void)session.showObject(request.source, {});
    if (const QString why = request.failureReason + request.rejectReason; !why.isEmpty())
        printError(terminalSafe(why));
    if (isDone && !request.note.isEmpty())
        printError((hasCreatedSecret(request) ? u"Note: "_s : u"Needs attention: "_s) +
                   terminalSafe(request.note));
    return isDone ? showExecution(session, request) : exit_codes::refused;
}

/// Like showEnd, for the set that `watched` belongs to.
int showEndOfSet(Session &session, const api::AccessRequest &watched, JsonResult json)
{
    const VisibleSet set = session.orStop(fetchSet(session, watched));
    const bool isDone = set.state.hasSucceeded();
    const bool isForPerson = !isForPrograms(session);
    if (session.form() == OutputForm::Json && json == JsonResult::Printed) {
        // If the watched request was corrected, show the correction instead.
        const auto current =
            std::ranges::find(set.members, watched.effectiveRef, &api::AccessRequest::effectiveRef);
        const bool isReplaced = watched.correctedById && current != set.members.end();
        (void)session.showObject(isReplaced ? current->source : watched.source, {});
    }
    if (!isForPerson && !isDone)
        printError(setStateText(set.state));
    QStringList lines;
    for (const api::AccessRequest &member : set.members) {
        if (isForPerson && member.status == api::RequestStatus::Executed && !member.isPatch())
            lines.append(u"To see %1, run: sbctl reveal %2"_s.arg(terminalSafe(member.shownName()),
                                                                  shortIdOf(member.id)));
    }
    lines += memberFailureLines(set);
    for (const QString &line : std::as_const(lines))
        (isForPerson ? print : printError)(markedRows(line, terminalWidth()).join(u'\n'));
    // If a local lock file covers a member, verify its execution instead of trusting the server.
    const auto unconfirmed = std::ranges::count_if(set.members, [&](const auto &member) {
        return showExecution(session, member) != exit_codes::done;
    });
    return isDone && unconfirmed == 0 ? exit_codes::done : exit_codes::refused;
}

api::OpenEnum<api::RequestStatus> watchedStatus(const api::AccessRequest &request)
{
    return request.set ? request.set->status : request.status;
}

bool hasEnded(const api::AccessRequest &request)
{
    const auto status = watchedStatus(request);
    return status != api::RequestStatus::Pending && status != api::RequestStatus::Approved;
}

QString watchedState(const api::AccessRequest &request)
{
    if (!terminalWidth())
        return terminalSafe(watchedStatus(request).text());
    return request.set ? setStateText(*request.set) : stateText(request);
}

QString watchedTitle(const Session &session, const api::AccessRequest &request)
{
    return request.set ? u"Set "_s + setTitle(session.orStop(fetchSet(session, request)))
                       : u"Request "_s + requestTitle(request);
}

QString withdrawalHint(const QList<QUuid> &ids, bool areSets)
{
    QStringList names;
    for (const QUuid &id : ids)
        names.append(shortIdOf(id));
    const QString command =
        u"sbctl request cancel %1%2"_s.arg(names.join(u' '), areSets ? u" --set"_s : QString());
    if (ids.size() > 1)
        return u"The unfinished sets are still open. To withdraw them, run: "_s + command;
    return u"The %1 is still open. To withdraw it, run: %2"_s.arg(areSets ? u"set"_s : u"request"_s,
                                                                  command);
}

} // namespace

int watchSubmitted(const QList<QUuid> &ids, bool areSets, const std::function<int()> &watch)
{
    const Interruption interruption;
    try {
        return watch();
    } catch (const Stop &) {
        if (Interruption::hasCome())
            printError(withdrawalHint(ids, areSets));
        throw;
    }
}

int watchRequest(Session &session, const QUuid &id, JsonResult json)
{
    // Every member reports the state of its whole set, even after it's corrected, so it's enough to
    // wait for this one.
    const contract::WaitTarget target{.id = id};
    RequestWaiter waiter(session);
    QString lastState;
    for (bool hasResponded = false;;) {
        auto changes = waiter.next({target});
        // An outage before the first response isn't retried, because the address may be wrong.
        if (!changes && (!hasResponded || !isOutage(changes.error())))
            return session.reportError(changes.error());
        if (!changes)
            continue;
        if (changes->empty())
            stop(u"Interrupted."_s, exit_codes::refused);
        api::AccessRequest &request = changes->at(target).front();
        // Ignore the set if we kept an order for this request. An order is never part of a set, and
        // only its receipt shows that it was executed.
        if (request.set && keptOrderOf(id))
            request.set.reset();
        if (!std::exchange(hasResponded, true) && !isForPrograms(session))
            print(watchedTitle(session, request));
        const QString state = watchedState(request);
        if (state != std::exchange(lastState, state) && session.form() != OutputForm::Json)
            print(state);
        if (hasEnded(request))
            return request.set ? showEndOfSet(session, request, json) : showEnd(session, request);
    }
}

void forEachEndingSet(const Session &session, const QList<QUuid> &setIds,
                      const std::function<void(const QUuid &)> &watch)
{
    std::vector<contract::WaitTarget> open;
    for (const QUuid &id : setIds)
        open.push_back({.id = id, .isSet = true});
    for (RequestWaiter waiter(session); open.size() > 1;) {
        auto response = waiter.next(open);
        if (!response && isOutage(response.error()))
            continue;
        const auto changes = session.orStop(std::move(response));
        if (changes.empty())
            stop(u"Interrupted."_s, exit_codes::refused);
        for (const contract::WaitTarget &target : std::vector(open)) {
            if (changes.contains(target) && std::ranges::all_of(changes.at(target), hasEnded)) {
                std::erase(open, target);
                watch(target.id);
            }
        }
    }
    if (!open.empty())
        watch(open.front().id);
}

} // namespace sb::cli
