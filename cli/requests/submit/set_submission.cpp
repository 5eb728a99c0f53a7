#include "cli/requests/submit/set_submission.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/secret_notes.h"
#include "cli/requests/watch/request_watch.h"
#include "cli/terminal/interruption.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"
#include "shared/client/call_series.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"

#include <algorithm>
#include <ranges>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

using SubmittedSets = std::vector<VisibleSet>;

client::ApiResult<VisibleSet> trySubmitSet(Session &session, const RequestTargets &targets,
                                           const client::SetDraft &set)
{
    if (Interruption::hasCome())
        stop(u"Interrupted. The set was not requested."_s, exit_codes::refused);
    auto made = session.tryCall(session.requests().submitSet, set, client::makeIdempotencyKey());
    if (!made)
        return client::apiFailure(made);
    std::vector<AccessRequest> &members = made->items;
    if (members.size() != targets.size() ||
        !std::ranges::all_of(
            members, [](const AccessRequest &member) { return member.set && member.setId; }))
        stop(u"The server did not return the whole set. To check it, run: sbctl request list"_s,
             exit_codes::unavailable);
    for (std::size_t at = 0; at < members.size(); ++at) {
        orRefuse(lock::checkNewId(keptOrderOf(members[at].id), std::nullopt));
        if (targets[at].isAcceptedAsNew)
            api::removeWarning(members[at], u"unseen_secret");
        labelIfNew(targets[at], members[at]);
    }
    return VisibleSet{.state = members.front().set.value(), .members = std::move(members)};
}

/// Returns the error that the member at `index` would have caused on its own.
client::ApiError errorOfMember(client::ApiError refusal, std::size_t index)
{
    const QString prefix = u"/requests/%1"_s.arg(index);
    for (core::ErrorDetail &detail : refusal.error.details)
        detail.pointer = detail.pointer.mid(prefix.size());
    refusal.error.message.remove(u"requests[%1]."_s.arg(index));
    return refusal;
}

[[noreturn]] void stopAtFailedSet(Session &session, const RequestTargets &targets,
                                  const client::ApiError &error)
{
    if (const auto index = client::refusedMemberOf(error); index && *index < targets.size())
        stopAtRefusedMember(session, targets[*index], errorOfMember(error, *index));
    const int exitCode = session.reportCause(error);
    stop(
        client::mayHaveWorked(error)
            ? u"Either the whole set was requested, or none of it. To check, run: sbctl request list"_s
            : u"The set was not requested."_s,
        exitCode);
}

std::vector<AccessRequest> membersOfSets(const SubmittedSets &sets)
{
    std::vector<AccessRequest> members;
    for (const VisibleSet &set : sets)
        members.append_range(set.members);
    return members;
}

bool withdrawSet(Session &session, const VisibleSet &set)
{
    const auto ids =
        set.members | std::views::transform(&AccessRequest::id) | std::ranges::to<std::vector>();
    return withdrawRequests(session, {ids.begin(), ids.end()}) > 0;
}

[[noreturn]] void withdrawInterruptedSet(Session &session, const VisibleSet &set)
{
    stop(
        (withdrawSet(session, set)
             ? u"Interrupted. The set %1 was withdrawn, so nothing will be written."_s
             : u"Interrupted, but the whole set had already been requested. To check it, run: sbctl show %1"_s)
            .arg(shortIdOf(set.state.id)),
        exit_codes::refused);
}

void withdrawEarlierSets(Session &session, const SubmittedSets &sets)
{
    for (const VisibleSet &set : sets)
        printError((withdrawSet(session, set)
                        ? u"The set %1 had already been requested, and was withdrawn."_s
                        : u"The set %1 could not be withdrawn, so its secrets may be written. To "
                          u"check it, run: sbctl show %1"_s)
                       .arg(shortIdOf(set.state.id)));
}

/// Submits the changes, or ends the command. Only returns an error if the server refuses a member
/// of the first set, so that the caller can still try again.
client::ApiResult<SubmittedSets> trySubmitChanges(Session &session, const RequestTargets &targets,
                                                  client::SetDraft all)
{
    // Ctrl+C during the submission withdraws the sets. After that, it only ends the wait.
    const Interruption interruption;
    SubmittedSets sets;
    try {
        for (const Batch &batch : batchesOf(targets.size())) {
            const RequestTargets own = batch.of(targets);
            auto made = trySubmitSet(session, own, batch.takeFrom(all));
            const bool isInterrupted = Interruption::hasCome();
            if (!made && sets.empty() && !isInterrupted && client::refusedMemberOf(made.error()))
                return client::apiFailure(made);
            if (!made)
                stopAtFailedSet(session, own, made.error());
            if (isInterrupted && sets.empty())
                withdrawInterruptedSet(session, *made);
            sets.push_back(std::move(*made));
            if (isInterrupted)
                stop(u"Interrupted."_s, exit_codes::refused);
        }
    } catch (const Stop &) {
        withdrawEarlierSets(session, sets);
        throw;
    }
    return sets;
}

/// Only a GET returns values. The set exists either way, so a failure is only a warning.
void fetchPlainValuesOfSet(const Session &session, VisibleSet &set)
{
    if (set.state.needsApproval == 0)
        return;
    const auto current = fetchSet(session, set.members.front());
    if (!current) {
        warnOfOmittedValues(u"set"_s, current.error());
        return;
    }
    for (AccessRequest &member : set.members) {
        if (const auto later = std::ranges::find(current->members, member.id, &AccessRequest::id);
            later != current->members.end())
            takePlainValues(member, *later);
    }
}

void printSharedWarnings(const std::vector<AccessRequest> &members)
{
    SecretNotes notes(members.size());
    for (const AccessRequest &member : members) {
        for (const QString &text : api::warningLines(member))
            notes.add(member.shownName(), QStringList{u"Warning: "_s + terminalSafe(text)});
    }
    std::ranges::for_each(notes.lines(), print);
}

void showSetsToPerson(const SubmittedSets &sets, bool suggestsWatch)
{
    const std::vector<AccessRequest> members = membersOfSets(sets);
    for (const VisibleSet &set : sets)
        printSubmittedSet(set, print);
    printSharedWarnings(members);
    // With --wait, the watch prints the state instead.
    if (suggestsWatch && sets.size() == 1)
        print(setStateText(sets.front().state));
    if (const auto needed = members.front().requiredApprovals;
        needed > 1 && std::ranges::count(members, needed, &AccessRequest::requiredApprovals) ==
                          std::ssize(members))
        print(u"Each secret needs %1 approvals."_s.arg(needed));
    printHowToApproveSets(sets, print);
    if (!suggestsWatch)
        return;
    for (const VisibleSet &set : sets)
        print(u"Next: sbctl request watch "_s + shortIdOf(set.state.id));
}

/// Prints the set's first request for a script, and returns it. Its ID is also the set's.
AccessRequest showFirstMember(Session &session, const VisibleSet &set)
{
    // Fetch the request again, because only its details include fields such as `approvals`. Fall
    // back to the response if the server has just become unavailable.
    const AccessRequest &first = set.members.front();
    AccessRequest current = fetchRequest(session, first.id).value_or(first);
    (void)showRequest(session, current);
    return current;
}

void showSetsToProgram(const SubmittedSets &sets)
{
    for (const VisibleSet &set : sets)
        printSubmittedSet(set, printError);
    warnOfMembers(sets);
    if (sets.size() > 1)
        printHowToApproveSets(sets, printError);
}

QList<QUuid> setIdsOf(const SubmittedSets &sets)
{
    QList<QUuid> ids;
    for (const VisibleSet &set : sets)
        ids.append(set.state.id);
    return ids;
}

/// Waits for every set, even after one has failed. Returns the exit code.
int watchSets(Session &session, const SubmittedSets &sets)
{
    if (sets.size() == 1)
        return watchRequest(session, sets.front().state.id);
    const VisibleSet *shown = &sets.front();
    int exitCode = exit_codes::done;
    QStringList unfinished;
    const QList<QUuid> ids = setIdsOf(sets);
    forEachEndingSet(session, ids, [&](const QUuid &id) {
        const int own = watchRequest(session, id, JsonResult::Omitted);
        if (own == exit_codes::done)
            return;
        unfinished.append(shortIdOf(id));
        if (exitCode == exit_codes::done) {
            exitCode = own;
            shown = &sets[static_cast<std::size_t>(ids.indexOf(id))];
        }
    });
    if (session.form() == OutputForm::Json)
        showFirstMember(session, *shown);
    if (!unfinished.isEmpty())
        printError(u"%1 of %2 sets did not finish successfully: %3."_s.arg(unfinished.size())
                       .arg(sets.size())
                       .arg(core::enumeration(unfinished)));
    return exitCode;
}

int finishSets(Session &session, const Invocation &given, const SubmittedSets &sets)
{
    const bool waits = given.has(waitOption().name);
    std::vector<AccessRequest> members = membersOfSets(sets);
    if (isForPrograms(session)) {
        showSetsToProgram(sets);
        // JSON output must be a single document, so with --wait it only contains the final result.
        // The request may have failed since the submission, and the exit code must agree with it.
        if (!waits || session.form() != OutputForm::Json)
            members.push_back(showFirstMember(session, sets.front()));
    } else {
        showSetsToPerson(sets, !waits);
    }
    if (waits)
        return watchSubmitted(setIdsOf(sets), true, [&] { return watchSets(session, sets); });
    // A set that needs no approvals starts right away, and any of its members can fail.
    const auto failed = std::ranges::find_if(members, [](const AccessRequest &member) {
        return member.status == api::RequestStatus::Failed;
    });
    return failed == members.end() ? exit_codes::done : reportFailure(*failed);
}

/// Returns those of `ids` that can still be withdrawn, and warns about the others that are open.
client::ApiResult<QStringList> withdrawableAmong(Session &session, const QStringList &ids)
{
    const auto preview = session.tryCall(session.requests().previewDecision,
                                         {.action = api::DecisionAction::Withdraw,
                                          .requestIds = ids,
                                          .include = api::Inclusion::None});
    if (!preview)
        return client::apiFailure(preview);
    QStringList withdrawable;
    SecretNotes left(preview->items.size());
    for (const api::DecisionItem &item : preview->items) {
        const AccessRequest &request = item.request;
        if (!ids.contains(core::toText(request.id)))
            continue;
        if (item.isDecidable())
            withdrawable.append(core::toText(request.id));
        else if (request.isPending() || request.status == api::RequestStatus::Approved ||
                 request.isReadyToReveal())
            left.add(request.shownName(),
                     QStringList{u"Not withdrawn. "_s + terminalSafe(item.whyNot)});
    }
    std::ranges::for_each(left.lines(), printError);
    return withdrawable;
}

} // namespace

VisibleSet submitSet(Session &session, const RequestTargets &targets, const client::SetDraft &set)
{
    auto made = trySubmitSet(session, targets, set);
    if (!made)
        stopAtFailedSet(session, targets, made.error());
    return std::move(*made);
}

int submitChangesTogether(Session &session, const Invocation &given, RequestTargets &targets,
                          const std::function<client::SetDraft()> &makeSet)
{
    // An undo's targets have no state, and only ask for a reason at a terminal.
    const bool mayAsk = targets.front().state || canAsk();
    for (;;) {
        auto made = trySubmitChanges(session, targets, makeSet());
        if (made && targets.front().printsValues) {
            for (VisibleSet &set : *made)
                fetchPlainValuesOfSet(session, set);
        }
        if (made)
            return finishSets(session, given, *made);
        const auto refusal =
            errorOfMember(made.error(), client::refusedMemberOf(made.error()).value());
        if (!mayAsk || !asksForOtherSetReason(session, given, refusal, targets))
            stopAtFailedSet(session, targets, made.error());
    }
}

int submitWholeValues(Session &session, const Invocation &given, RequestTargets targets,
                      const std::vector<client::PatchValue> &values, const QString &reasonSuffix)
{
    const auto setWithValues = [&](const RequestTargets &current) {
        client::SetDraft set = setOf(client::SetType::Patch, current, reasonSuffix);
        for (std::size_t at = 0; at < values.size(); ++at)
            set.members[at].values.push_back({.keyName = api::valueKey.toString(),
                                              .value = values[at].value.clone(),
                                              .generate = values[at].generate,
                                              .ask = values[at].ask,
                                              .type = values[at].type,
                                              .originalId = values[at].originalId});
        return set;
    };
    std::vector<client::PatchValue> named;
    std::vector<std::size_t> owners;
    for (const client::PatchValue &each : values) {
        owners.push_back(named.size());
        named.push_back({.keyName = api::valueKey.toString(), .value = each.value.clone()});
    }
    if (targets.size() == 1) {
        keepValuesOutOfReason(session, given, targets, named, owners);
        return submitEach(session, given, targets, [&](const client::RequestDraft &draft) {
            const client::SetDraft set = setWithValues({{.draft = draft}});
            const client::SetMemberDraft &only = set.members.front();
            return sendRequest(session, only.draft, {.values = &only.values},
                               targets.front().typed);
        });
    }
    if (lock::carriesValue(values)) {
        for (const RequestTarget &target : targets)
            confirmPlain({lock::typedLocationOf(target.draft)}, target.typed);
    }
    return submitChangesTogether(session, given, targets, [&] {
        keepValuesOutOfReason(session, given, targets, named, owners);
        return setWithValues(targets);
    });
}

void printSubmittedSet(const VisibleSet &set, void (*printLine)(const QString &))
{
    printLine(u"Requested "_s + setTitle(set));
    const auto isPlainRead = [](const AccessRequest &member) {
        return !member.isPatch() && isPlainValue(member);
    };
    // Reads of whole values differ only in their names, which fit in one paragraph.
    if (std::ranges::all_of(set.members, isPlainRead)) {
        QStringList names;
        for (const AccessRequest &member : set.members)
            names.append(member.shownName());
        return printLine(u"  "_s + terminalSafe(names.join(u", "_s)));
    }
    for (const QString &line : memberLines(set.members))
        printLine(u"  "_s + line);
}

void warnOfMembers(const std::vector<VisibleSet> &sets)
{
    const std::vector<AccessRequest> members = membersOfSets(sets);
    SecretNotes notes(members.size());
    for (const AccessRequest &member : members)
        notes.add(member.shownName(), keyWarnings(member));
    std::ranges::for_each(notes.lines(), printError);
}

void printHowToApproveSets(const std::vector<VisibleSet> &sets, void (*printLine)(const QString &))
{
    QStringList ids;
    for (const VisibleSet &set : sets) {
        const bool needsApproval = set.state.needsApproval > 0;
        if (const QString &url = set.members.front().url;
            !url.isEmpty() && (needsApproval || sets.size() == 1))
            printLine(terminalSafe(url));
        if (needsApproval)
            ids.append(shortIdOf(set.state.id));
    }
    if (!ids.isEmpty())
        printLine(u"Ask an approver to run: sbctl approve "_s + ids.join(u' ') +
                  (ids.size() > 1 ? u" --set"_s : QString()));
}

qsizetype withdrawRequests(Session &session, const QList<QUuid> &ids)
{
    QStringList named;
    for (const QUuid &id : ids)
        named.append(core::toText(id));
    // A decision covers all its requests or none, so leave out any that have ended by now.
    const auto open = named.size() > 1 ? withdrawableAmong(session, named)
                                       : client::ApiResult<QStringList>(named);
    if (open && open->isEmpty())
        return 0;
    const auto withdrawn = open.and_then(
        [&](const QStringList &chosen) -> client::ApiResult<client::Page<AccessRequest>>::Base {
            return session.tryCall(session.requests().decide,
                                   {.action = api::DecisionAction::Withdraw, .requestIds = chosen},
                                   client::makeIdempotencyKey());
        });
    if (withdrawn)
        return std::ssize(withdrawn->items);
    (void)session.reportCause(withdrawn.error());
    printError(
        (ids.size() == 1
             ? u"The request may still be open. To withdraw it, run: sbctl request cancel %1"_s
             : u"The set may still be open. To withdraw it, run: sbctl request cancel %1 --set"_s)
            .arg(shortIdOf(ids.first())));
    return 0;
}

} // namespace sb::cli
