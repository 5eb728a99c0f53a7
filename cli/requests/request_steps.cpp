#include "cli/requests/request_steps.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

QString RequestStep::textIn(const Invocation &given) const
{
    QString typed = text ? given.value(text->name) : QString();
    if (typed.isEmpty() && !withoutText.isEmpty())
        stop(withoutText);
    return typed;
}

Command takingStep(const RequestStep &step)
{
    return {.words = {u"request"_s, step.word},
            .positionals = {u"request"_s},
            .options = step.text ? std::vector{*step.text} : std::vector<Option>(),
            .help = step.help,
            .examples = {u"sbctl request %1 %2"_s.arg(step.word, step.example).trimmed()},
            .run = [=](Session &session, const Invocation &given) {
                QJsonObject body;
                if (const QString text = step.textIn(given); step.text && !text.isEmpty())
                    body.insert(step.text->name.sliced(2), text);
                session.requireLogin();
                const QString id = step.find(session, given.argument(u"request"_s));
                if (step.before) {
                    const auto seen = session.tryCall(session.requests().get, QUuid(id));
                    // In an emergency, the caller need not be allowed to see the request.
                    if (seen || seen.error().status != 404)
                        step.before(given, session.orStop(seen));
                }
                const auto answer = session.post(contract::pathOf(step.route, {id}),
                                                 QJsonDocument(body).toJson(QJsonDocument::Compact),
                                                 client::makeIdempotencyKey());
                return step.show(session, answer.value, step.said);
            }};
}

} // namespace sb::cli
