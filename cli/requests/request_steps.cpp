#include "cli/requests/request_steps.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/delete_command.h"
#include "cli/requests/key_view.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Runs `before`, and adds the signature that the step needs.
void prepareStep(Session &session, const Invocation &given, const RequestStep &step,
                 const QUuid &id, QJsonObject &body)
{
    auto seen = fetchRequest(session, id);
    // In an emergency, the caller need not be allowed to see the request.
    if (!seen && seen.error().status == 404)
        return;
    const api::AccessRequest request =
        withReportedKeys(session, session.orStop(std::move(seen)), QDeadlineTimer(maxWaitForKeys));
    if (request.deletesSecret && step.signsAs == lock::Role::Approve) {
        confirmDelete(given, request);
        // The server takes an approval of a delete only from a client that has shown the delete.
        body.insert(u"deletes_secret"_s, true);
    } else if (given.has(deleteOption().name)) {
        stop(u"Nothing was decided. This request deletes no secret, so leave out %1."_s.arg(
            deleteOption().name));
    } else {
        step.before(given, request);
    }
    if (!step.signsAs)
        return;
    if (const QString signature = signVote(session, given, request, *step.signsAs);
        !signature.isEmpty())
        body.insert(u"signature"_s, signature);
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
    if (step.signsAs)
        options.push_back(orderOption());
    if (step.signsAs == lock::Role::Approve)
        options.push_back(deleteOption());
    return {.words = {u"request"_s, step.word},
            .positionals = {u"request"_s},
            .options = std::move(options),
            .help = step.help,
            .examples = {u"sbctl request %1 %2"_s.arg(step.word, step.example).trimmed()},
            .run = [=](Session &session, const Invocation &given) {
                QJsonObject body;
                if (const QString text = step.textIn(given); step.text && !text.isEmpty())
                    body.insert(step.text->name.sliced(2), text);
                session.requireLogin();
                const QString id = step.find(session, given.argument(u"request"_s));
                if (step.before)
                    prepareStep(session, given, step, QUuid(id), body);
                const auto response =
                    session.post(contract::pathOf(step.route, {id}),
                                 QJsonDocument(body).toJson(QJsonDocument::Compact),
                                 client::makeIdempotencyKey());
                return step.show(session, response.value, step.successMessage);
            }};
}

} // namespace sb::cli
