#include "cli/requests/decide/decision_result.h"

#include "cli/requests/view/request_series.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_view.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::DecisionAction;

namespace {

using Requests = std::vector<AccessRequest>;

bool includes(const Requests &requests, const AccessRequest &request)
{
    return std::ranges::contains(requests, request.id, &AccessRequest::id);
}

int showRefusal(const Session &session, const Decision &decision, const client::ApiError &error)
{
    const int exitCode = session.reportError(error);
    const AccessRequest &request = decision.mainRequest();
    if (decision.action == DecisionAction::Approve && decision.decidable().empty() &&
        request.mayUseEmergency.value_or(false))
        printError(u"If this can't wait, run: sbctl request emergency %1 --reason TEXT"_s.arg(
            shortIdOf(request.id)));
    return exitCode;
}

/// Prints the result for a single request or a whole set of changes. Programs get one request.
int showOne(Session &session, const Decision &decision, const Requests &decided)
{
    const auto named =
        std::ranges::find_if(decided, [&](const auto &each) { return decision.isNamed(each); });
    const AccessRequest &request = named == decided.end() ? decided.front() : *named;
    // Only an approval can make a request fail. A review may be about one that failed long ago.
    const bool hasFailed =
        decision.isApproval() && std::ranges::any_of(decided, [](const AccessRequest &each) {
            return each.status == api::RequestStatus::Failed;
        });
    if (decision.isAllOrNone() && request.set && !isForPrograms(session)) {
        VisibleSet set{.state = *request.set};
        for (const api::DecisionItem &item : decision.preview.items)
            set.members.push_back(item.request);
        print(u"Set %1\n%2"_s.arg(setTitle(set), setStateText(set.state)));
        if (!hasFailed && !decision.words.setSuccess.isEmpty())
            print(decision.words.setSuccess);
    } else {
        (void)showDecided(session, request.source,
                          hasFailed ? u"Your approval was recorded."_s : decision.words.success);
    }
    if (!hasFailed)
        return exit_codes::done;
    for (const AccessRequest &each : decided)
        (void)reportFailure(each);
    return exit_codes::refused;
}

void printStateOfSet(const Decision &decision, const Requests &decided)
{
    const auto waiting = std::ranges::count_if(decided, stillNeedsApproval);
    if (decision.action == DecisionAction::Approve && waiting > 0)
        print((waiting == 1
                   ? u"%1 request that you just approved still needs someone else's approval."_s
                   : u"%1 requests that you just approved still need someone else's approval."_s)
                  .arg(waiting));
    if (decision.action != DecisionAction::Review && decided.back().set)
        print(setStateText(*decided.back().set));
}

/// Prints a row for each request that the user named or was offered.
int showRows(Session &session, const Decision &decision, const Requests &sent,
             const DecisionResponse &response)
{
    const bool isSet = decision.mainRequest().set.has_value();
    RequestSeries series(session, decision.words.done);
    if (isSet)
        series.printOnlyFailures();
    // The question counts an approval against the whole set, so the result does too.
    if (isSet && decision.isApproval())
        series.countAgainstSet(decision.mainRequest().set->size);
    const bool isPossible = !decision.decidable().empty();
    const bool isOffered = isSet && decision.include != api::Inclusion::None && isPossible;
    for (const api::DecisionItem &item : decision.preview.items) {
        // The preview of a whole set doesn't list a named member that has been corrected.
        const bool isAskedFor = decision.isNamed(item.request) ||
                                (!isPossible && item.request.id == decision.mainRequest().id);
        if (!item.isDecidable() && isAskedFor && !isOffered)
            series.leaveOut(item.request, item.whyNot);
    }
    Requests reported = response ? response->items : sent;
    // Rejecting some changes ends their whole set, but each row stands for a request that the user
    // asked for.
    if (decision.isAllOrNone() && decision.include == api::Inclusion::None)
        std::erase_if(reported, [&](const auto &each) { return !decision.isNamed(each); });
    if (response)
        std::ranges::for_each(reported, [&](const auto &each) { series.addDecided(each); });
    else
        series.addRefused(reported, response.error());
    for (const AccessRequest &request : decision.decidable()) {
        if (!decision.isAllOrNone() && !includes(sent, request))
            series.leaveOut(request, u"You didn't include it."_s);
    }
    const int exitCode = series.end();
    if (isSet && response && !reported.empty() && !isForPrograms(session))
        printStateOfSet(decision, reported);
    return exitCode;
}

void noteOpenReviews(const Decision &decision, const Requests &reviewed)
{
    Requests open;
    for (const api::DecisionItem &item : decision.preview.items) {
        if (item.request.isToReview() && !includes(reviewed, item.request))
            open.push_back(item.request);
    }
    if (!open.empty())
        printNote(u"These requests in the set still need their own review:"_s);
    std::ranges::for_each(idAndNameLines(open), printNote);
}

} // namespace

int showResult(Session &session, const Decision &decision, const Requests &sent,
               const DecisionResponse &response)
{
    if (response && response->items.size() < sent.size())
        stop(u"The server's response doesn't list every request, so check them before you retry."_s,
             exit_codes::unavailable);
    const bool hasRows = decision.isForSeveral || (decision.isList() && !decision.isAllOrNone() &&
                                                   !decision.decidable().empty());
    if (!response && !hasRows)
        return showRefusal(session, decision, response.error());
    const int exitCode = hasRows ? showRows(session, decision, sent, response)
                                 : showOne(session, decision, response->items);
    if (response && decision.action == DecisionAction::Review)
        noteOpenReviews(decision, sent);
    return exitCode;
}

} // namespace sb::cli
