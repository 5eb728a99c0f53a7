#include "cli/requests/request_steps.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/decide_several.h"
#include "cli/requests/delete_command.h"
#include "cli/requests/key_view.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Shows what the approver must know, asks, and signs the order of a locked secret.
client::ApprovalVote confirmApproval(Session &session, const Invocation &given,
                                     const api::AccessRequest &request, lock::Role role)
{
    // The server takes an approval of a delete only from a client that has shown the delete.
    const bool deletesSecret = request.deletesSecret && role == lock::Role::Approve;
    if (deletesSecret)
        confirmDelete(given, request);
    else if (given.has(deleteOption().name))
        stop(u"No vote was cast. This request does not delete a secret, so omit %1."_s.arg(
            deleteOption().name));
    else
        confirmDespiteWarnings(given, request);
    return {.signature = signVote(session, given, request, role), .deletesSecret = deletesSecret};
}

api::AccessRequest approveOne(Session &session, const Invocation &given, const QUuid &id,
                              lock::Role role, const QString &text)
{
    client::ApprovalVote vote;
    const auto send = [&](const std::optional<QStringList> &seenWarnings) {
        vote.comment = text;
        vote.seenWarnings = seenWarnings;
        const QString key = client::makeIdempotencyKey();
        return session.waitWithRetry<api::AccessRequest>([&](QObject *context, auto done) {
            if (role == lock::Role::Approve)
                session.requests().approve(id, vote, key, context, done);
            else
                session.requests().approveInEmergency(
                    id, {.reason = text, .signature = vote.signature, .seenWarnings = seenWarnings},
                    key, context, done);
        });
    };
    auto fetched = fetchRequest(session, id);
    // In an emergency, the caller need not be allowed to see the request.
    if (!fetched && fetched.error().status == 404)
        return session.orStop(send(std::nullopt));
    const api::AccessRequest request = withReportedKeys(session, session.orStop(std::move(fetched)),
                                                        QDeadlineTimer(maxWaitForKeys));
    vote = confirmApproval(session, given, request, role);
    auto response = approveAsShown(session, given, request, send);
    if (!response)
        stop(u"No vote was cast."_s, exit_codes::refused);
    return session.orStop(std::move(*response));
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
    return {.words = {u"request"_s, step.word},
            .positionals = {u"request"_s},
            .options = std::move(options),
            .help = step.help,
            .examples = {u"sbctl request %1 %2"_s.arg(step.word, step.example).trimmed()},
            .run = [=](Session &session, const Invocation &given) {
                const QString text = step.textIn(given);
                session.requireLogin();
                const QString id = step.find(session, given.argument(u"request"_s));
                if (step.approvesAs) {
                    const api::AccessRequest approved =
                        approveOne(session, given, QUuid(id), *step.approvesAs, text);
                    return step.show(session, approved.source, step.successMessage);
                }
                QJsonObject body;
                if (step.text && !text.isEmpty())
                    body.insert(step.text->name.sliced(2), text);
                const auto response =
                    session.post(contract::pathOf(step.route, {id}),
                                 QJsonDocument(body).toJson(QJsonDocument::Compact),
                                 client::makeIdempotencyKey());
                return step.show(session, response.value, step.successMessage);
            }};
}

} // namespace sb::cli
