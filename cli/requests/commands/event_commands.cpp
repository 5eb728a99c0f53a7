#include "cli/core/command_groups.h"
#include "cli/core/value_text.h"
#include "cli/terminal/host.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/event_stream.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <QEventLoop>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::ChangeNotice;
using client::EventStream;

namespace {

const QString lastIdOption = u"--last-id"_s;
const QString countOption = u"--count"_s;

void show(const ChangeNotice &notice, OutputForm form)
{
    const QJsonObject &event = notice.content;
    if (form == OutputForm::Json) {
        print(QString::fromUtf8(QJsonDocument(event).toJson(QJsonDocument::Compact)));
        return;
    }
    const QString display = event.value("actor_display"_L1).toString();
    const QString actor = display.isEmpty() ? event.value("actor"_L1).toString() : display;
    QString at = event.value("at"_L1).toString();
    QString resource = event.value("resource"_L1).toString();
    QString outcome;
    if (terminalWidth()) {
        const auto time = core::timestampFromText(at);
        at = time ? localTime(*time) : at;
        const QString id = resource.section(u':', 1);
        if (core::uuidFromText(id))
            resource = resource.section(u':', 0, 0) + u':' + shortenedId(id);
        resource = withUnnamedStoreInWords(resource);
        const QString state = event.value("data"_L1)["target"_L1].toString();
        if (notice.type == "request.transition"_L1 && !state.isEmpty())
            outcome = u"  now "_s + state;
    }
    print(terminalSafe(u"%1  %2  %3  %4%5"_s.arg(at, notice.type, resource, actor, outcome)));
}

int follow(Session &session, const Invocation &given)
{
    session.requireLogin();
    auto token = orStop(session.token(), exit_codes::notLoggedIn);
    bool isNumber = !given.has(countOption);
    const int most = isNumber ? 0 : given.value(countOption).toInt(&isNumber);
    if (!isNumber || most < 0)
        stop(u"--count must be a number."_s);
    crypto::SystemRandom random;
    EventStream events(session.http(), session.server(), random);
    events.setToken(std::move(token));
    QEventLoop loop;
    int printed = 0;
    const auto end = [&] {
        events.stop();
        loop.exit(exit_codes::done);
    };
    QObject::connect(&events, &EventStream::changed, &loop, [&](const ChangeNotice &notice) {
        show(notice, session.form());
        if (++printed == most || !writeOutput({}))
            end();
    });
    // End the stream as soon as the process reading our output closes the pipe. Otherwise we'd
    // occupy one of the user's limited event streams until the next event.
    const auto reader = watchReader(end);
    QObject::connect(&events, &EventStream::resetRequired, &loop, [] {
        printError(u"Events after that ID are no longer available. Showing new events only."_s);
    });
    QObject::connect(&events, &EventStream::disconnected, &loop, [](const ApiError &error) {
        printError(terminalSafe(error.toText()) + u" Retrying."_s);
    });
    std::optional<ApiError> refusal;
    bool wasAccepted = false;
    QObject::connect(&events, &EventStream::connected, &loop, [&] { wasAccepted = true; });
    QObject::connect(&events, &EventStream::refused, &loop, [&](const ApiError &error) {
        refusal = error;
        loop.exit(exit_codes::refused);
    });
    events.start(given.value(lastIdOption));
    while (loop.exec() != exit_codes::done) {
        // A pipeline's session ends after an hour, so log in again and resume.
        if (!std::exchange(wasAccepted, false) || !session.provesAgain(refusal.value()))
            return session.reportError(refusal.value());
        events.setToken(orStop(session.token(), exit_codes::notLoggedIn));
        events.start(events.lastEventId());
    }
    return exit_codes::done;
}

} // namespace

std::vector<Command> eventCommands()
{
    return {{.words = {u"events"_s},
             .options = {{lastIdOption, u"ID"_s, u"Continue after the event with this ID"_s},
                         {countOption, u"N"_s, u"Stop after this many events"_s}},
             .help = u"Show events as they happen\n\nIf the connection drops, the command "
                     u"reconnects and continues without missing events. With -o json, each event "
                     u"is printed as one line of JSON."_s,
             .examples = {u"sbctl events"_s, u"sbctl events -o json --count 10"_s},
             .run = follow}};
}

} // namespace sb::cli
