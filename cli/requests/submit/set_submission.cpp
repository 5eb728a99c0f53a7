#include "cli/requests/submit/set_submission.h"

#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/watch/request_watch.h"
#include "cli/terminal/interruption.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/api/secret_size.h"
#include "shared/api/store_rules.h"
#include "shared/client/call_series.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

QString shortIdOf(const QUuid &id)
{
    return shortenedId(core::toText(id));
}

client::ApiResult<void> checkMember(Session &session, client::RequestDraft draft, std::size_t size)
{
    if (size > 1)
        draft.setSize = static_cast<std::int64_t>(size);
    return session.tryCall(session.requests().checkPatch, draft,
                           QStringList{api::valueKey.toString()});
}

[[noreturn]] void stopAtRefusedChange(Session &session, const RequestTarget &target,
                                      const client::ApiError &error)
{
    const int exitCode = session.reportCause(error);
    stop(terminalSafe(u"The change to %1 can't be requested, so no changes were requested."_s.arg(
             core::quoted(target.name))),
         exitCode);
}

/// Withdraws the members submitted so far. For changes, withdrawing one ends the whole set. Reads
/// are withdrawn individually.
void withdrawSet(Session &session, const std::vector<AccessRequest> &members)
{
    if (members.empty())
        return;
    const AccessRequest &first = members.front();
    const auto withdraw = [&](const AccessRequest &one) {
        return withdrawRequest(session, one.id);
    };
    if (first.isPatch() ? withdraw(first)
                        : std::ranges::count_if(members, withdraw) == std::ssize(members))
        printError(u"The set %1 was withdrawn, so nothing will be %2."_s.arg(
            shortIdOf(first.id), first.isPatch() ? u"written"_s : u"revealed"_s));
}

void stopIfInterrupted()
{
    if (Interruption::hasCome())
        stop(u"Interrupted."_s, exit_codes::refused);
}

/// Appends the new request to `members`. Ends the command unless the server added it to the set.
void addMember(Session &session, const RequestTarget &target, client::ApiResult<AccessRequest> made,
               std::vector<AccessRequest> &members)
{
    if (!made) {
        const QString refused = members.empty()
                                    ? u"Nothing was requested. The first secret, %1, was refused:"_s
                                    : u"Not requested: %1"_s;
        printError(
            terminalSafe((client::mayHaveWorked(made.error())
                              ? u"May have been requested: %1. To check: sbctl request list"_s
                              : refused)
                             .arg(target.name)));
        throw Stop{session.reportCause(made.error())};
    }
    members.push_back(std::move(*made));
    const AccessRequest &member = members.back();
    if (target.isAcceptedAsNew)
        api::removeWarning(members.back(), u"unseen_secret");
    labelIfNew(target, members.back());
    if (!member.set || member.setId != members.front().id)
        stop(u"The server did not add request %1 to the set."_s.arg(shortIdOf(member.id)),
             exit_codes::refused);
}

/// Prints each warning once, and lists the affected secrets unless it applies to all of them.
void printSharedWarnings(const std::vector<AccessRequest> &members)
{
    QStringList texts;
    QHash<QString, QStringList> secrets;
    for (const AccessRequest &member : members) {
        for (const QString &text : api::warningLines(member)) {
            if (!secrets.contains(text))
                texts.append(text);
            secrets[text].append(member.shownName());
        }
    }
    for (const QString &text : texts) {
        const QStringList &names = secrets[text];
        print(terminalSafe(names.size() == std::ssize(members)
                               ? QString(u"Warning: "_s + text)
                               : u"Warning for %1: %2"_s.arg(core::enumeration(names), text)));
    }
}

void showSetToPerson(const VisibleSet &set, bool suggestsWatch)
{
    const AccessRequest &first = set.members.front();
    printSubmittedSet(set, print);
    printSharedWarnings(set.members);
    // With --wait, the watch prints the state instead.
    if (suggestsWatch)
        print(setStateText(set.state));
    if (first.requiredApprovals > 1 &&
        std::ranges::count(set.members, first.requiredApprovals,
                           &AccessRequest::requiredApprovals) == std::ssize(set.members))
        print(u"Each secret needs %1 approvals."_s.arg(first.requiredApprovals));
    if (!first.url.isEmpty())
        print(terminalSafe(first.url));
    if (set.state.needsApproval > 0)
        print(u"Ask an approver to run: sbctl approve "_s + shortIdOf(first.id));
    if (suggestsWatch)
        print(u"Next: sbctl request watch "_s + shortIdOf(first.id));
}

/// Shows the set to a script. The output is the first request, whose ID is also the set's.
void showSetToProgram(Session &session, const VisibleSet &set, bool waits)
{
    printSubmittedSet(set, printError);
    for (const AccessRequest &member : set.members)
        warnOfMember(member);
    // JSON output must be a single document, so with --wait it only contains the final result.
    if (waits && session.form() == OutputForm::Json)
        return;
    // Fetch the request again, because the response to its submission described the set before it
    // was complete. Fall back to that response if the server has just become unavailable.
    const AccessRequest &first = set.members.front();
    (void)showRequest(session, fetchRequest(session, first.id).value_or(first));
}

} // namespace

void checkSetSize(qsizetype size)
{
    if (size > api::maxSetSize)
        stop(u"You can request up to %1 secrets together, and these are %2. Nothing was "
             u"requested."_s.arg(api::maxSetSize)
                 .arg(size));
}

void checkFitsOneSet(const RequestTargets &targets)
{
    if (targets.size() < 2)
        return;
    checkSetSize(std::ssize(targets));
    const RequestTarget &first = targets.front();
    const auto refuse = [&](const RequestTarget &other, const QString &difference) {
        stop(terminalSafe(u"%1 and %2 are in different %3, so they can't be decided together. "
                          u"Request them separately."_s.arg(core::quoted(first.name),
                                                            core::quoted(other.name), difference)),
             exit_codes::refused);
    };
    for (const RequestTarget &target : targets) {
        const client::RequestDraft &draft = target.draft;
        if (lockOf(draft))
            stop(terminalSafe(u"%1 is locked, so it can't be decided together with other secrets. "
                              u"Request it separately."_s.arg(core::quoted(target.name))),
                 exit_codes::refused);
        if (draft.targetProviderType != first.draft.targetProviderType ||
            draft.clusterName != first.draft.clusterName)
            refuse(target, u"stores"_s);
        if (draft.project != first.draft.project || draft.environment != first.draft.environment)
            refuse(target, u"environments"_s);
    }
}

void checkChangesEarly(Session &session, const RequestTargets &targets)
{
    for (const RequestTarget &target : targets) {
        const auto checked = checkMember(session, target.draft, targets.size());
        if (!checked && !isAboutReason(checked.error()))
            stopAtRefusedChange(session, target, checked.error());
    }
}

void checkChanges(Session &session, const Invocation &given, RequestTargets &targets,
                  const QString &reasonSuffix)
{
    for (std::size_t at = 0; at < targets.size();) {
        client::RequestDraft draft = targets[at].draft;
        draft.justification = QString(draft.justification + reasonSuffix).trimmed();
        const auto checked = checkMember(session, draft, targets.size());
        if (checked) {
            ++at;
            continue;
        }
        if (!asksForOtherReason(session, given, checked.error(), draft))
            stopAtRefusedChange(session, targets[at], checked.error());
        // Each secret may have its own rule, so start over and check the new reason for all of
        // them.
        for (RequestTarget &target : targets)
            target.draft.justification = draft.justification;
        at = 0;
    }
}

void checkValueOfMember(const RequestTarget &target, const core::SecretBytes &value)
{
    const QString &type = target.draft.targetProviderType;
    const QString key = api::valueKey.toString();
    QString fault = api::validateStoreValue(type, key, value, 1);
    if (fault.isEmpty())
        fault = api::validateStoreSize(type, {{.key = key, .bytes = value.view()}});
    if (!fault.isEmpty())
        stop(terminalSafe(u"%1: %2 No changes were requested."_s.arg(target.name, fault)),
             exit_codes::refused);
}

VisibleSet submitSet(Session &session, const RequestTargets &targets, const SendMember &send)
{
    std::vector<AccessRequest> members;
    try {
        for (const RequestTarget &target : targets) {
            stopIfInterrupted();
            client::RequestDraft draft = target.draft;
            if (members.empty())
                draft.setSize = std::ssize(targets);
            else
                draft.setId = members.front().id;
            addMember(session, target, send(members.size(), draft), members);
        }
        stopIfInterrupted();
    } catch (const Stop &) {
        withdrawSet(session, members);
        throw;
    }
    return {.state = members.back().set.value(), .members = members};
}

int submitChangesTogether(Session &session, const Invocation &given, const RequestTargets &targets,
                          const SendMember &send)
{
    if (targets.size() == 1)
        return submitEach(session, given, targets,
                          [&](const client::RequestDraft &draft) { return send(0, draft); });
    const bool waits = given.has(waitOption().name);
    QUuid id;
    {
        // Ctrl+C during the submission withdraws the set. After that, it only ends the wait.
        const Interruption interruption;
        const VisibleSet set = submitSet(session, targets, send);
        id = set.state.id;
        if (isForPrograms(session))
            showSetToProgram(session, set, waits);
        else
            showSetToPerson(set, !waits);
        // Without approvals, the last submission starts the set, and can fail it.
        if (!waits)
            return reportFailure(set.members.back());
    }
    return watchRequest(session, id);
}

void printSubmittedSet(const VisibleSet &set, void (*printLine)(const QString &))
{
    printLine(u"Requested "_s + setTitle(set));
    for (const QString &line : memberLines(set.members))
        printLine(u"  "_s + line);
}

void warnOfMember(const AccessRequest &member)
{
    QStringList lines = keyDoubts(member.keyChanges.value_or(api::KeyChanges()));
    for (const QStringView code : {u"unseen_secret", u"deleted_secret"}) {
        if (const auto text = api::findWarning(member, code); text && !member.isPatch())
            lines.append(u"Warning: "_s + terminalSafe(*text));
    }
    for (const QString &line : lines)
        printError(u"%1: %2"_s.arg(terminalSafe(member.shownName()), line));
}

bool withdrawRequest(Session &session, const QUuid &id)
{
    const auto withdrawn =
        session.tryCall(session.requests().cancel, id, client::makeIdempotencyKey());
    if (withdrawn)
        return true;
    (void)session.reportCause(withdrawn.error());
    printError(u"The request may still be open. To withdraw it, run: sbctl request cancel "_s +
               shortIdOf(id));
    return false;
}

} // namespace sb::cli
