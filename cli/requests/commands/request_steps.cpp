#include "cli/requests/commands/request_steps.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

int takeStep(Session &session, const Invocation &given, const RequestStep &step)
{
    const QString text = step.text ? given.value(step.text->name) : QString();
    if (text.isEmpty() && !step.withoutText.isEmpty())
        stop(step.withoutText);
    session.requireLogin();
    const QString id = step.find(session, given.argument(u"request"_s));
    QJsonObject body;
    if (step.text && !text.isEmpty())
        body.insert(step.text->name.sliced(2), text);
    const auto response = session.post(contract::pathOf(step.route, {id}),
                                       QJsonDocument(body).toJson(QJsonDocument::Compact),
                                       client::makeIdempotencyKey());
    return step.show(session, response.value, step.successMessage);
}

} // namespace

Command takingStep(const RequestStep &step)
{
    return {.words = {u"request"_s, step.word},
            .positionals = {u"request"_s},
            .options = step.text ? std::vector{*step.text} : std::vector<Option>(),
            .help = step.help,
            .examples = {u"sbctl request %1 %2"_s.arg(step.word, step.example).trimmed()},
            .run = [=](Session &session, const Invocation &given) {
                return takeStep(session, given, step);
            }};
}

} // namespace sb::cli
