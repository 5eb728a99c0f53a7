#include "cli/audit/audit_mirror_command.h"

#include "cli/audit/audit_export.h"
#include "cli/audit/audit_mirror_file.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/base_url.h"
#include "shared/contract/routes.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace names = contract::query_names;

namespace {

const QString mirrorDaysOption = u"--days"_s;
const QString mirrorAcceptOption = u"--accept"_s;
/// How long an event may take to appear in the export.
constexpr qint64 settlingSeconds = 5 * 60;

QString wholeSecondsOf(core::Timestamp time)
{
    return QString::fromLatin1(core::toTextTs(time));
}

int mirrorDaysOf(const Invocation &given)
{
    const int days = given.has(mirrorDaysOption) ? given.value(mirrorDaysOption).toInt() : 400;
    if (days < 1 || days > 36'500)
        stop(u"--days must be a whole number from 1 to 36500."_s);
    return days;
}

client::ApiError noAuditEvent()
{
    return client::ApiError::malformed(u"The server sent data that is not a valid audit event."_s,
                                       200);
}

/// Returns the newest event that a complete export must contain, if there is one. The caller uses
/// it to detect an export that ended early without an error. That can happen because an export
/// stops at the oldest open transaction, while the event list doesn't.
std::optional<EventPrint> newestSettledEvent(Session &session, core::Timestamp since,
                                             core::Timestamp start)
{
    const client::Query query{{names::since, wholeSecondsOf(since)},
                              {names::until, wholeSecondsOf(start.plusSeconds(-settlingSeconds))},
                              {names::limit, u"1"_s}};
    const QJsonValue list =
        session.get(contract::pathOf(contract::routes::auditEvents), query).value;
    const auto newest = printOfEvent(list[0].toObject());
    if (!newest && list != QJsonArray())
        throw Stop{session.reportError(noAuditEvent())};
    return newest;
}

/// Parses a line of the export. Returns an empty object if it isn't a JSON object. The parser
/// limits nesting depth, so the line is wrapped in an array to nest it as deeply as it will be in
/// the copy.
QJsonObject exportedEventOf(const QByteArray &line)
{
    const QJsonArray one = QJsonDocument::fromJson('[' + line + ']').array();
    return one.size() == 1 ? one.first().toObject() : QJsonObject();
}

core::Result<void> copyEvent(MirrorFile &file, const QJsonObject &event, const EventPrint &facts)
{
    if (const auto type = file.state().compare(facts, core::SystemClock().now())) {
        const QJsonObject members = type == MirrorLine::Back
                                        ? QJsonObject{{u"id"_s, core::toText(facts.id)}}
                                        : QJsonObject{{u"event"_s, event}};
        if (auto written = file.append(*type, members); !written)
            return written;
    }
    file.state().markExported(facts.id);
    return {};
}

/// Compares the server's export with the copy, and appends new events and differences. Ends the
/// command if the file can't be written.
client::ApiResult<void> copyExport(Session &session, MirrorFile &file, core::Timestamp since)
{
    core::Result<void> written;
    bool hasOnlyEvents = true;
    // This is called from the event loop, so it must not throw.
    const auto take = [&](const QByteArray &lines) {
        for (const QByteArray &line : lines.chopped(1).split('\n')) {
            const QJsonObject event = exportedEventOf(line);
            // Continue after an invalid line, because the remaining lines are still worth keeping.
            if (const auto facts = printOfEvent(event))
                written = copyEvent(file, event, *facts);
            else
                hasOnlyEvents = false;
            if (!written)
                return false;
        }
        return true;
    };
    // With a cursor, the export simply ends when it reaches events that the server is still holding
    // back. Without one, it would fail.
    auto exported = readAuditExport(
        session, {{names::since, wholeSecondsOf(since)}, {names::cursor, u"0-0"_s}}, take);
    orStop(written, exit_codes::refused);
    if (exported && !hasOnlyEvents)
        return std::unexpected(noAuditEvent());
    return exported;
}

/// Records which events are missing, and that the period was checked. Only call this after a
/// complete export.
void noteCompleteExport(MirrorFile &file, core::Timestamp since, core::Timestamp start)
{
    for (const QUuid &id : file.state().missingSince(since))
        orStop(file.append(MirrorLine::Missing, {{u"id"_s, core::toText(id)}}),
               exit_codes::refused);
    orStop(file.append(MirrorLine::Checked,
                       {{u"since"_s, wholeSecondsOf(since)}, {u"at"_s, wholeSecondsOf(start)}}),
           exit_codes::refused);
}

QString jsonTextOfMember(const QJsonValue &value)
{
    const QByteArray list = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(list.sliced(1).chopped(1));
}

/// Prints one difference. Either `before` or `now` may be empty.
void printDifference(MirrorLine type, const QJsonObject &before, const QJsonObject &now)
{
    const QJsonObject &event = before.isEmpty() ? now : before;
    const EventPrint facts = printOfEvent(event).value();
    const QString actor = event[u"actor_display"].toString(event[u"actor"].toString());
    print(terminalSafe(u"%1  %2  %3  %4 by %5 on %6"_s.arg(
        api::toName(type).leftJustified(9), localTime(facts.time), core::toText(facts.id),
        event[u"action"].toString(), actor, event[u"resource"].toString())));
    if (before.isEmpty() || now.isEmpty())
        return;
    const QJsonObject was = lastingPartOf(before);
    const QJsonObject is = lastingPartOf(now);
    for (const QString &name : was.keys()) {
        if (was[name] != is[name])
            print(terminalSafe(u"    %1 changed from %2 to %3"_s.arg(
                name, jsonTextOfMember(was[name]), jsonTextOfMember(is[name]))));
    }
}

/// Prints the differences that haven't been accepted yet. Returns a summary such as `1 changed, 20
/// missing`.
QString printDifferences(const Session &session, MirrorFile &file, bool isAccepted)
{
    std::map<MirrorLine, qint64> counts;
    for (const MirrorDifference &difference : file.state().differences()) {
        ++counts[difference.type];
        QJsonObject line = file.lineAt(difference.line);
        if (difference.earlierLine)
            line.insert(u"before"_s, file.lineAt(*difference.earlierLine).value(u"event"));
        line.insert(u"accepted"_s, isAccepted);
        if (session.form() == OutputForm::Json)
            print(QString::fromUtf8(QJsonDocument(line).toJson(QJsonDocument::Compact)));
        else
            printDifference(difference.type, line.value(u"before").toObject(),
                            line.value(u"event").toObject());
    }
    QStringList parts;
    for (const auto &[type, count] : counts)
        parts.append(QString::number(count) + u' ' + api::toName(type));
    return parts.join(u", "_s);
}

/// Accepts the outstanding differences. This runs before the export, so that it only accepts
/// differences that an earlier run has shown.
void acceptDifferences(const Session &session, MirrorFile &file, const QString &reason)
{
    if (file.state().differences().empty()) {
        printError(u"Nothing to accept: there are no outstanding differences from earlier runs."_s);
        return;
    }
    const QString counts = printDifferences(session, file, true);
    orStop(file.append(MirrorLine::Accepted, {{u"reason"_s, reason}}), exit_codes::refused);
    orStop(file.sync(), exit_codes::refused);
    printError(u"Accepted these events: %1."_s.arg(counts));
}

int mirrorAudit(Session &session, const Invocation &given)
{
    const QString path = given.argument(u"file"_s);
    if (path.isEmpty() || path == "-"_L1)
        stop(u"Specify a file for the copy, so that later runs can read it."_s);
    if (given.has(mirrorAcceptOption) && given.value(mirrorAcceptOption).trimmed().isEmpty())
        stop(u"--accept requires a reason, such as \"restore of 3 May\"."_s);
    const auto start = core::Timestamp::fromSeconds(core::SystemClock().now().seconds());
    const core::Timestamp since = start.plusSeconds(mirrorDaysOf(given) * qint64{-86'400});
    session.requireLogin();
    // Contact the server first, so that a wrong address doesn't leave a new file behind.
    const auto settled = newestSettledEvent(session, since, start);
    MirrorFile file(path, client::baseOf(session.server().adjusted(QUrl::RemoveUserInfo)));
    if (given.has(mirrorAcceptOption))
        acceptDifferences(session, file, given.value(mirrorAcceptOption));

    int exitCode = exit_codes::done;
    if (const auto exported = copyExport(session, file, since); !exported) {
        exitCode = session.reportError(exported.error());
    } else if (settled && !file.state().isExported(settled->id)) {
        printError(u"The server lists an event from %1 that is missing from the export. It may be "
                   u"delayed by an open PostgreSQL transaction."_s.arg(localTime(settled->time)));
        exitCode = exit_codes::unavailable;
    } else {
        noteCompleteExport(file, since, start);
    }
    orStop(file.sync(), exit_codes::refused);
    if (exitCode != exit_codes::done)
        printError(u"The copy is incomplete. The next run will continue where this one stopped."_s);
    if (!file.state().differences().empty())
        stop(u"Differences between the server's audit trail and the copy have not been accepted "
             u"yet: %1. If you know the cause, such as a restore or archiving, run the command "
             u"again with --accept REASON."_s.arg(printDifferences(session, file, false)),
             exit_codes::refused);
    // Only report success at a terminal, because cron emails any output.
    if (exitCode == exit_codes::done && session.form() == OutputForm::Table && terminalWidth())
        print(u"The copy contains all events since %1. No differences found."_s.arg(
            localTime(since)));
    return exitCode;
}

} // namespace

Command auditMirrorCommand()
{
    return {.words = {u"audit"_s, u"mirror"_s},
            .positionals = {u"file"_s},
            .options = {{mirrorDaysOption, u"NUMBER"_s,
                         u"How many days of events to copy and compare (default: 400)"_s},
                        {mirrorAcceptOption, u"REASON"_s,
                         u"Record in the file that differences from earlier runs are expected"_s}},
            .help =
                u"Keep a copy of the audit trail and check the server against it\n\nThis appends "
                u"new events to the file. It prints any events that are modified, missing, "
                u"duplicated, dated more than an hour in the future, or backdated. A new event "
                u"counts as backdated if it is more than an hour older than a run that should have "
                u"seen it. If any such events are found, the exit code is 1 until you accept them. "
                u"With -o json, each one is printed as a line of JSON.\n\nExit code 0 means that "
                u"there are no differences and the copy is complete. Events from the last 5 "
                u"minutes may not appear until the next run."_s,
            .examples = {u"sbctl audit mirror audit-copy.ndjson"_s,
                         u"sbctl audit mirror audit-copy.ndjson --accept \"restore of 3 May\""_s},
            .run = mirrorAudit};
}

} // namespace sb::cli
