#include "cli/requests/decide/request_steps.h"

#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/decide/delete_confirmation.h"
#include "cli/requests/decide/vote_questions.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/set_scope.h"
#include "shared/core/uuid_text.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Shows what the approver needs to know, asks for confirmation, and signs the order if the secret
/// is locked.
client::ApprovalVote confirmApproval(Session &session, const Invocation &given,
                                     const api::AccessRequest &request, lock::Role role,
                                     SetComments &comments)
{
    // The server only accepts the approval of a delete if the client confirms that it showed the
    // request as a delete.
    const bool deletesSecret = request.deletesSecret && role == lock::Role::Approve;
    if (deletesSecret)
        confirmDelete(given, request);
    else if (given.has(deleteOption().name))
        stop(u"No vote was cast. This request does not delete a secret, so omit %1."_s.arg(
            deleteOption().name));
    // Skip the warnings if the caller can't vote, for example with only the emergency role, because
    // the server will refuse anyway.
    else if (request.mayDecide || role != lock::Role::Approve)
        confirmDespiteWarnings(session, given, request, comments);
    return {.signature = signVote(session, given, request, role), .deletesSecret = deletesSecret};
}

/// Approves a single request. `request` is unset if the caller can't see it. An emergency approval
/// is possible even then.
api::AccessRequest approveOne(Session &session, const Invocation &given, const QUuid &id,
                              const std::optional<api::AccessRequest> &request, lock::Role role,
                              const QString &text)
{
    const bool isEmergency = role != lock::Role::Approve;
    if (!request)
        return session.orStop(
            approvalSender(session, id, {.comment = text}, isEmergency)(seenConcernsOf(given, {})));
    const api::AccessRequest shown =
        withReportedKeys(session, *request, QDeadlineTimer(maxWaitForKeys));
    SetComments comments;
    client::ApprovalVote vote = confirmApproval(session, given, shown, role, comments);
    vote.comment = text;
    auto response = approveAsShown(session, given, shown,
                                   approvalSender(session, id, vote, isEmergency), &comments);
    if (!response)
        stop(u"No vote was cast."_s, exit_codes::refused);
    if (!*response && !isEmergency && !shown.mayDecide && shown.mayUseEmergency.value_or(false)) {
        const int exitCode = session.reportError(response->error());
        stop(u"If this can't wait, run: sbctl request emergency %1 --reason TEXT"_s.arg(
                 shortenedId(core::toText(id))),
             exitCode);
    }
    return session.orStop(std::move(*response));
}

std::optional<api::AccessRequest> requestIfVisible(const Session &session, const QUuid &id)
{
    auto fetched = fetchRequest(session, id);
    if (!fetched && fetched.error().status == 404)
        return std::nullopt;
    return session.orStop(std::move(fetched));
}

QString requestOfStep(Session &session, const Invocation &given, const RequestStep &step)
{
    const QString text = given.argument(u"request"_s);
    if (step.ofSet != SetStep::Emergency || given.has(orderOption().name))
        return step.find(session, text);
    // Another member can only stand in for the set if the command covers the whole set. Otherwise,
    // we would approve a read that the user didn't name.
    const auto member = visibleMemberOfSet(session, text);
    return member && (member->isPatch() || mayAskBeforeVote(given) ||
                      given.has(wholeSetOption().name))
               ? core::toText(member->id)
               : step.find(session, text);
}

int takeStep(Session &session, const Invocation &given, const RequestStep &step)
{
    const QString text = step.textIn(given);
    session.requireLogin();
    const QString id = requestOfStep(session, given, step);
    const auto request = step.ofSet ? requestIfVisible(session, QUuid(id)) : std::nullopt;
    if (request && step.ofSet) {
        if (const auto exitCode =
                decideSet(session, given, *request, {.step = *step.ofSet, .text = text}))
            return *exitCode;
    }
    if (step.approvesAs) {
        const api::AccessRequest approved =
            approveOne(session, given, QUuid(id), request, *step.approvesAs, text);
        const bool hasFailed = approved.status == api::RequestStatus::Failed;
        const int shown =
            step.show(session, approved.source,
                      hasFailed ? u"Your approval was recorded."_s : step.successMessage);
        return hasFailed ? reportFailure(approved) : shown;
    }
    QJsonObject body;
    if (step.text && !text.isEmpty())
        body.insert(step.text->name.sliced(2), text);
    const auto response = session.post(contract::pathOf(step.route, {id}),
                                       QJsonDocument(body).toJson(QJsonDocument::Compact),
                                       client::makeIdempotencyKey());
    return step.show(session, response.value, step.successMessage);
}

} // namespace

QString RequestStep::textIn(const Invocation &given) const
{
    QString typed = text ? given.value(text->name) : QString();
    if (typed.isEmpty() && !withoutText.isEmpty())
        stop(withoutText);
    return typed;
}

Command takingStep(const RequestStep &step)
{
    std::vector<Option> options;
    if (step.text)
        options.push_back(*step.text);
    if (step.approvesAs)
        options.push_back(orderOption());
    if (step.approvesAs == lock::Role::Approve)
        options.push_back(deleteOption());
    if (step.ofSet)
        options.insert(options.end(), {wholeSetOption(), withoutQuestionOption()});
    return {.words = {u"request"_s, step.word},
            .positionals = {u"request"_s},
            .options = std::move(options),
            .help = step.help,
            .examples = {u"sbctl request %1 %2"_s.arg(step.word, step.example).trimmed()},
            .run = [=](Session &session, const Invocation &given) {
                return takeStep(session, given, step);
            }};
}

} // namespace sb::cli
