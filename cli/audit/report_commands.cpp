// `sbctl report`. Reports are processed page by page to limit memory use.
#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/core/named_objects.h"
#include "cli/terminal/table.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/known_value.h"
#include "shared/api/object_json.h"
#include "shared/client/report_api.h"
#include "shared/codec/csv_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <utility>

#include <QTemporaryFile>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr int rowsPerReportPage = 1000;

QString utcText(core::Timestamp time)
{
    return QString::fromLatin1(core::toTextTs(time));
}

template <typename Value> QString reportCell(const Value &value)
{
    if constexpr (api::isOptional<Value>)
        return value ? reportCell(*value) : QString();
    else if constexpr (std::is_same_v<Value, bool>)
        return value ? u"yes"_s : u"no"_s;
    else if constexpr (std::is_same_v<Value, int>)
        return QString::number(value);
    else if constexpr (std::is_same_v<Value, QUuid>)
        return core::toText(value);
    else if constexpr (std::is_same_v<Value, core::Timestamp>)
        return utcText(value);
    else if constexpr (std::is_same_v<Value, QStringList>)
        return value.join(", "_L1);
    else if constexpr (api::isOpenEnum<Value>)
        return value.text();
    else if constexpr (api::isListOfObjects<Value>)
        return client::votesText(value, utcText);
    else
        return value;
}

template <typename Row> QStringList reportMembers()
{
    QStringList names;
    api::forEachField<Row>([&](const auto &field) { names.append(field.name); });
    return names;
}

template <typename Row> QStringList reportCells(const Row &row)
{
    QStringList cells;
    api::forEachField<Row>([&](const auto &field) { cells.append(reportCell(row.*field.member)); });
    // Tables and CSV have no column for deletes and restores, which the API describes as patches.
    if constexpr (std::is_same_v<Row, api::RequestReportRow>) {
        if (row.deletesSecret || row.restoresSecret) {
            const QStringList members = reportMembers<Row>();
            const QString type = row.deletesSecret ? u"delete"_s : u"restore"_s;
            cells[members.indexOf("type"_L1)] = type;
            cells[members.indexOf("keys"_L1)] = u"(%1)"_s.arg(type);
        }
    }
    return cells;
}

template <typename Row> QByteArray pageAsCsv(const std::vector<Row> &rows, bool isFirst)
{
    const bool isTerminal = terminalWidth().has_value();
    QStringList members = reportMembers<Row>();
    // The columns never change, so omit everything from these members onward.
    if constexpr (std::is_same_v<Row, api::RequestReportRow>)
        members.resize(members.indexOf("secret_name"_L1));
    if constexpr (std::is_same_v<Row, api::AccessReportRow>)
        members.resize(members.indexOf("password_keeps_role"_L1));
    QByteArray text = isFirst ? codec::csvHeading(members) : QByteArray();
    for (const Row &row : rows) {
        QStringList cells = reportCells(row).first(members.size());
        if (isTerminal)
            std::ranges::transform(cells, cells.begin(), terminalSafe);
        text += codec::csvRow(cells);
    }
    return text;
}

/// Formats one page as part of a single JSON array that spans all pages, with one row per line.
template <typename Row>
QByteArray pageAsJson(const std::vector<Row> &rows, bool isFirst, bool isLast)
{
    QByteArray text = isFirst ? "["_ba : QByteArray();
    for (const Row &row : rows) {
        codec::JsonWriter json;
        api::writeObject(json, row);
        text += (std::exchange(isFirst, false) ? "\n"_ba : ",\n"_ba) + json.take();
    }
    return isLast ? QByteArray(text + "\n]\n") : text;
}

/// Formats one page as a table. Column widths vary between pages, so each page gets its own header.
QByteArray reportTable(std::vector<TableColumn> columns, const std::vector<QStringList> &lines)
{
    QStringList titles;
    for (TableColumn &column : columns) {
        column.title = column.title.toUpper().replace(u'_', u' ');
        titles.append(column.title);
    }
    const auto width = terminalWidth();
    return (width ? fittedTable(std::move(columns), lines, *width) : tableText(titles, lines))
        .toUtf8();
}

/// Rewords some cells to be clearer. Only used at a terminal, because scripts rely on the piped
/// wording.
template <typename Row>
void rewordForTerminal(const Row &row, const QStringList &members, QStringList &cells)
{
    if constexpr (std::is_same_v<Row, api::RequestReportRow>) {
        cells[members.indexOf("secret"_L1)] = row.shownName();
        if (row.status == "cancelled"_L1)
            cells[members.indexOf("status"_L1)] = u"withdrawn"_s;
    } else if constexpr (std::is_same_v<Row, api::AccessReportRow>) {
        if (row.isEmergencyRole)
            cells[members.indexOf("role"_L1)] += u" (emergency)"_s;
    }
}

/// Formats one page as a table. Each title in `columns` must be the name of a member of `Row`.
template <typename Row>
QByteArray pageAsTable(const std::vector<Row> &rows, const std::vector<TableColumn> &columns)
{
    const QStringList members = reportMembers<Row>();
    const bool isTerminal = terminalWidth().has_value();
    std::vector<QStringList> lines;
    lines.reserve(rows.size());
    for (const Row &row : rows) {
        QStringList cells = reportCells(row);
        if (isTerminal)
            rewordForTerminal(row, members, cells);
        QStringList &line = lines.emplace_back();
        for (const TableColumn &column : columns)
            line.append(cells.at(members.indexOf(column.title)).simplified());
    }
    return reportTable(columns, lines);
}

QString noteOfKnownValue(const api::KnownValue &row, bool withUser)
{
    return terminalSafe(u"%1 in %2 is %3%4: %5"_s.arg(row.key, row.secret, row.state.text(),
                                                      withUser ? u" for "_s + row.user : QString(),
                                                      row.note));
}

QByteArray knownValuesTable(const std::vector<api::KnownValue> &rows, bool withUsers)
{
    constexpr qsizetype shownIdLength = 8;
    std::vector<TableColumn> columns{{.title = u"secret"_s, .cut = Cut::Path, .isKeptWhole = true},
                                     {.title = u"key"_s, .cut = Cut::Never},
                                     {.title = u"known_by"_s, .cut = Cut::Never},
                                     {.title = u"state"_s, .cut = Cut::Never},
                                     {.title = u"open_change"_s, .cut = Cut::Never}};
    // A terminal has no room for a note column, so the notes are printed below the table instead.
    const bool hasNoteColumn = !terminalWidth();
    if (hasNoteColumn)
        columns.push_back({.title = u"note"_s});
    QString notes;
    if (withUsers)
        columns.insert(columns.begin(), TableColumn{.title = u"user"_s, .cut = Cut::Never});
    std::vector<QStringList> lines;
    lines.reserve(rows.size());
    for (const api::KnownValue &row : rows) {
        const QString knownDay = utcText(row.knownAt).section(u'T', 0, 0);
        QStringList line{row.secret, row.allKeys ? u"%1 (all keys)"_s.arg(row.key) : row.key,
                         u"%1 %2"_s.arg(row.knownBy.text(), knownDay), row.state.text(),
                         reportCell(row.openChangeId).left(shownIdLength)};
        if (hasNoteColumn)
            line.append(row.note);
        else if (!row.note.isEmpty())
            notes += noteOfKnownValue(row, withUsers) + u'\n';
        if (withUsers)
            line.prepend(row.user);
        lines.push_back(std::move(line));
    }
    return reportTable(std::move(columns), lines) + notes.toUtf8();
}

/// Buffers a report in a temporary file until it's complete, because partial output would look like
/// a whole report.
class ReportSpool
{
public:
    ReportSpool() { require(m_file.open()); }

    void add(const QByteArray &text) { require(m_file.write(text) == text.size()); }

    void print()
    {
        constexpr qint64 bytesAtOnce = 65'536;
        require(m_file.flush() && m_file.seek(0));
        for (bool isTaken = true; isTaken && !m_file.atEnd();) {
            const QByteArray part = m_file.read(bytesAtOnce);
            require(!part.isEmpty());
            isTaken = writeOutput(part);
        }
    }

private:
    void require(bool hasWorked) const
    {
        if (!hasWorked)
            stop(u"Cannot write the report to a temporary file: %1. Set TMPDIR to a different "
                 u"directory."_s.arg(m_file.errorString()),
                 exit_codes::refused);
    }

    QTemporaryFile m_file;
};

client::Query reportQuery(Session &session, const Invocation &given)
{
    namespace names = contract::query_names;
    client::Query query = periodQuery(given);
    if (given.has(u"--project"_s))
        query.emplace_back(names::projectId,
                           lookUpId(session, projectRoutes, given.value(u"--project"_s)));
    if (const QString type = given.value(u"--environment-type"_s); !type.isEmpty())
        query.emplace_back(names::environmentType, type);
    return query;
}

/// Returns the query parameter that selects `user`. Auditors can't list users, so email addresses
/// are left for the server to resolve.
client::Query exposedUserQuery(Session &session, const QString &user)
{
    namespace names = contract::query_names;
    client::Query query;
    if (user.contains(u'@'))
        query.emplace_back(names::email, user);
    else
        query.emplace_back(names::userId,
                           core::uuidFromText(user) ? user : lookUpUser(session, user));
    return query;
}

/// Fetches one page, and runs `meanwhile` once while the server is working on it. Fetching and
/// formatting each take about half of a report's time, so it pays to overlap them.
client::DocumentResponse fetchReportPage(Session &session, const char *route, client::Query query,
                                         const QString &cursor,
                                         std::function<void()> meanwhile = {})
{
    query.emplace_back(contract::query_names::limit, QString::number(rowsPerReportPage));
    if (!cursor.isEmpty())
        query.emplace_back(contract::query_names::cursor, cursor);
    return session.orStop(session.waitWithRetry<client::DocumentResponse>(
        [&](QObject *context, client::ResponseCallback<client::DocumentResponse> done) {
            session.api().exchange({.path = contract::pathOf(route) + client::queryText(query)},
                                   context, std::move(done));
            if (meanwhile)
                std::exchange(meanwhile, {})();
        }));
}

/// Fetches all pages of a report and prints it. `asTable` formats a page's rows as a table. If
/// `onPage` is set, it's called with each page.
template <typename Report, typename AsTable>
void printReportPages(Session &session, const Invocation &given, const char *route,
                      const client::Query &query, const AsTable &asTable,
                      const std::function<void(const Report &)> &onPage = {})
{
    ReportSpool spool;
    QString archiveNote;
    QStringList notes;
    bool isFirst = true;
    client::DocumentResponse response = fetchReportPage(session, route, query, {});
    const auto keep = [&] {
        if (!response.document)
            stop(u"The server did not return a report."_s, exit_codes::refused);
        const auto page =
            orStop(api::objectFrom<Report>(response.document->root()), exit_codes::refused);
        if (given.value(u"-o"_s) == "csv"_L1)
            spool.add(pageAsCsv(page.items, isFirst));
        else if (session.form() == OutputForm::Json)
            spool.add(pageAsJson(page.items, isFirst, response.nextCursor.isEmpty()));
        else
            spool.add(asTable(page.items));
        if (onPage)
            onPage(page);
        archiveNote = page.archiveNote;
        // Tables and CSV have no column for emergency roles, so mention them in the notes.
        if constexpr (std::is_same_v<Report, api::Report<api::AccessReportRow>>) {
            for (const api::AccessReportRow &row : page.items) {
                if (row.isEmergencyRole)
                    notes.append(u"Role “%1”: %2"_s.arg(row.role, row.workflowText));
            }
            notes.removeDuplicates();
        }
        notes += page.groups;
        for (const QString &warning : page.warnings)
            notes.append(u"Warning: "_s + warning);
        isFirst = false;
    };
    while (!response.nextCursor.isEmpty())
        response = fetchReportPage(session, route, query, response.nextCursor, keep);
    keep();
    spool.print();
    for (const QString &note : std::as_const(notes))
        printNote(terminalSafe(note));
    if (!archiveNote.isEmpty())
        printNote(terminalSafe(archiveNote));
}

template <typename Row>
int printReport(Session &session, const Invocation &given, const char *route,
                const std::vector<TableColumn> &columns)
{
    session.requireLogin();
    printReportPages<api::Report<Row>>(
        session, given, route, reportQuery(session, given),
        [&](const std::vector<Row> &rows) { return pageAsTable(rows, columns); });
    return exit_codes::done;
}

int reportAccess(Session &session, const Invocation &given)
{
    return printReport<api::AccessReportRow>(
        session, given, contract::routes::accessReport,
        {{.title = u"email"_s},
         {.title = u"enabled"_s, .cut = Cut::Never},
         {.title = u"role"_s},
         {.title = u"scope"_s, .cut = Cut::Detail},
         {.title = u"from_groups"_s, .isOptional = true},
         {.title = u"ends_at"_s, .cut = Cut::Never, .isOptional = true},
         {.title = u"last_login_at"_s, .cut = Cut::Never, .isOptional = true}});
}

int reportRequests(Session &session, const Invocation &given)
{
    return printReport<api::RequestReportRow>(session, given, contract::routes::requestsReport,
                                              {{.title = u"created_at"_s, .cut = Cut::Never},
                                               {.title = u"requester"_s},
                                               {.title = u"type"_s, .cut = Cut::Never},
                                               {.title = u"secret"_s, .cut = Cut::Path},
                                               {.title = u"status"_s, .cut = Cut::Never},
                                               {.title = u"ticket"_s, .isOptional = true},
                                               {.title = u"emergency_by"_s, .isOptional = true},
                                               {.title = u"votes"_s, .cut = Cut::Detail}});
}

int reportKnownValues(Session &session, const Invocation &given)
{
    const QString user = given.argument(u"user"_s);
    const bool namesUser = given.positionals.contains(u"user"_s);
    // An empty variable in a script must not silently select all disabled users instead.
    if (namesUser && user.isEmpty())
        stop(u"The user argument is empty. Specify a user, or omit the argument to report on all "
             u"disabled users."_s);
    session.requireLogin();
    bool isAllReplaced = true;
    QString summary;
    printReportPages<api::KnownValueReport>(
        session, given, contract::routes::knownValuesReport,
        namesUser ? exposedUserQuery(session, user) : client::Query(),
        [&](const std::vector<api::KnownValue> &rows) {
            return knownValuesTable(rows, !namesUser);
        },
        [&](const api::KnownValueReport &page) {
            if (!page.archiveNote.isEmpty() ||
                std::ranges::any_of(page.items, &api::KnownValue::mayBeInUse))
                isAllReplaced = false;
            if (page.summary)
                summary = page.summary->text;
        });
    if (!summary.isEmpty())
        printNote(terminalSafe(summary));
    return isAllReplaced ? exit_codes::done : exit_codes::refused;
}

} // namespace

std::vector<Command> reportCommands()
{
    const Option form{
        u"-o"_s, u"table|json|csv"_s,
        u"Output format; some columns appear only in JSON and CSV (default: table)"_s};
    const QString whole = u"\n\nTimes are in UTC. The report is printed once it is complete, and "
                          u"the export is recorded in the audit trail."_s;
    return {
        {.words = {u"report"_s, u"access"_s},
         .options =
             {{u"--project"_s, u"PROJECT"_s,
               u"Only grants for this project or its environments, including unscoped grants"_s},
              form},
         .help = u"Report who can do what, with one row per grant"_s + whole,
         .examples = {u"sbctl report access --project shop -o csv > access.csv"_s},
         .run = reportAccess},
        {.words = {u"report"_s, u"requests"_s},
         .options = {{u"--since"_s, u"TIME"_s,
                      u"Only requests since this local time, such as 90d or 2026-07-01"_s},
                     {u"--until"_s, u"TIME"_s, u"Only requests before this time"_s},
                     {u"--project"_s, u"PROJECT"_s, u"Only requests in this project"_s},
                     {u"--environment-type"_s, api::allNames<api::EnvironmentType>().join(u'|'),
                      u"Only requests in environments of this type"_s},
                     form},
         .help = u"Report who requested what and who approved it, newest first"_s + whole,
         .examples =
             {u"sbctl report requests --since 2026-07-01 --until 2026-10-01 -o csv > requests.csv"_s},
         .run = reportRequests},
        {.words = {u"report"_s, u"known-values"_s},
         .optionalPositionals = {u"user"_s},
         .options = {form},
         .help = u"Report which secret values known to a user are still in use\n\nIf you don't "
                 u"specify a user, the report covers all disabled users. The exit code is 1 if any "
                 u"value is current or its status is unclear, or if the report is incomplete "
                 u"because of archiving or a restored backup."_s +
                 whole,
         .examples = {u"sbctl report known-values ada@example.org"_s,
                      u"sbctl report known-values -o csv > known.csv"_s},
         .run = reportKnownValues}};
}

} // namespace sb::cli
