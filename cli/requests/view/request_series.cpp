#include "cli/requests/view/request_series.h"

#include "cli/core/value_text.h"
#include "cli/locks/order_view.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_text.h"
#include "shared/client/call_series.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QJsonObject seriesRow(const QString &id, const QString &secret, const QString &result)
{
    QJsonObject row{{u"secret"_s, secret}, {u"result"_s, result}};
    if (!id.isEmpty())
        row.insert(u"id"_s, id);
    return row;
}

/// Returns a label such as `1f0c9a77 for shop/db`, or just the secret if the request doesn't exist
/// yet.
QString nameOfRow(const QJsonObject &row)
{
    const QString secret = terminalSafe(row[u"secret"].toString());
    const QString id = row[u"id"].toString();
    return id.isEmpty() ? secret : u"%1 for %2"_s.arg(shortenedId(id), secret);
}

} // namespace

void RequestSeries::send(const QString &secret, const Call &call)
{
    if (m_isOver) {
        const QJsonObject row = seriesRow({}, secret, u"not_sent"_s);
        printError(u"Not sent: "_s + nameOfRow(row));
        return m_rows.append(row);
    }
    const auto response = call();
    if (!response)
        return fail({seriesRow({}, secret, u"failed"_s)}, response.error());
    succeed(seriesRow(core::toText(response->id), secret, m_done), *response);
    if (isForPrograms(m_session))
        return warnOfKeys(*response);
    printIndented(keyLinesOf(*response));
    for (const QString &warning : api::warningLines(*response))
        print(u"  warning: "_s + terminalSafe(warning));
}

void RequestSeries::addDecided(const api::AccessRequest &request)
{
    succeed(rowOf(request, m_done), request);
}

void RequestSeries::addRefused(const std::vector<api::AccessRequest> &requests,
                               const client::ApiError &error)
{
    QList<QJsonObject> rows;
    for (const api::AccessRequest &request : requests)
        rows.append(rowOf(request, u"failed"_s));
    fail(rows, error);
}

void RequestSeries::leaveOut(const api::AccessRequest &request, const QString &why)
{
    QJsonObject row = rowOf(request, u"not_sent"_s);
    row.insert(u"detail"_s, why);
    printError(u"Skipped: %1. %2"_s.arg(nameOfRow(row), terminalSafe(why)));
    m_rows.append(row);
    keepFirstFailure(exit_codes::conflict);
}

/// Refers to the secret by name at a terminal, and by path in piped or JSON output.
QJsonObject RequestSeries::rowOf(const api::AccessRequest &request, const QString &result) const
{
    return seriesRow(core::toText(request.id),
                     isForPrograms(m_session) ? request.effectiveRef : request.shownName(), result);
}

void RequestSeries::succeed(QJsonObject row, const api::AccessRequest &request)
{
    ++m_successes;
    row.insert(u"request"_s, request.source);
    m_rows.append(row);
    keepFirstFailure(showExecution(m_session, request));
    // A review may be about a request that failed long ago.
    if (m_done != "reviewed"_L1)
        keepFirstFailure(reportFailure(request));
    if (m_printsSuccesses && !isForPrograms(m_session))
        print(u"Request %1\n  %2"_s.arg(requestTitle(request), stateText(request)));
}

void RequestSeries::fail(const QList<QJsonObject> &rows, const client::ApiError &error)
{
    const bool isInDoubt = client::mayHaveWorked(error);
    QString names = nameOfRow(rows.first());
    if (rows.size() > 1)
        names += u" and %1 more"_s.arg(rows.size() - 1);
    const QString id = rows.first().value(u"id").toString();
    printError(isInDoubt ? u"May have been %1: %2. To check: sbctl request %3"_s.arg(
                               m_done, names,
                               id.isEmpty() ? u"list"_s : QString(u"show "_s + shortenedId(id)))
                         : u"Not %1: %2"_s.arg(m_done, names));
    keepFirstFailure(m_session.reportCause(error));
    m_isOver = client::endsSeries(error);
    for (QJsonObject row : rows) {
        if (isInDoubt)
            row.insert(u"result"_s, u"unknown"_s);
        if (!error.codeName.isEmpty())
            row.insert(u"error"_s, error.codeName);
        row.insert(u"detail"_s, core::textOf(error.error));
        m_rows.append(row);
    }
}

void RequestSeries::keepFirstFailure(int exitCode)
{
    if (m_exitCode == exit_codes::done)
        m_exitCode = exitCode;
}

int RequestSeries::end()
{
    const QString verb = m_done == "withdrawn"_L1 ? u"withdrew"_s : m_done;
    const QString total = m_setSize > m_rows.size() ? u"the set's %1 requests"_s.arg(m_setSize)
                                                    : QString::number(m_rows.size());
    if (!isForPrograms(m_session))
        print(u"You %1 %2 of %3."_s.arg(verb, QString::number(m_successes), total));
    else
        (void)m_session.showList(m_rows, {{u"ID"_s, u"id"_s},
                                          {u"RESULT"_s, u"result"_s},
                                          {u"STATUS"_s, u"request/status"_s},
                                          {u"SECRET"_s, u"secret"_s}});
    return m_exitCode;
}

} // namespace sb::cli
