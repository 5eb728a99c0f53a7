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

QString secretInSeries(const Session &session, const api::AccessRequest &request)
{
    return isForPrograms(session) ? request.effectiveRef : request.shownName();
}

void RequestSeries::send(const QString &id, const QString &secret, const Call &call)
{
    if (m_isOver) {
        const QJsonObject row = seriesRow(id, secret, u"not_sent"_s);
        printError(u"Not sent: "_s + nameOfRow(row));
        return m_rows.append(row);
    }
    const auto response = call();
    if (!response)
        return fail(seriesRow(id, secret, u"failed"_s), response.error());
    ++m_successes;
    QJsonObject row = seriesRow(core::toText(response->id), secret, m_done);
    row.insert(u"request"_s, response->source);
    m_rows.append(row);
    if (const int code = showExecution(m_session, *response); m_exitCode == exit_codes::done)
        m_exitCode = code;
    // A review may be about a request that failed long ago.
    if (const int code = m_done == "reviewed"_L1 ? exit_codes::done : reportFailure(*response);
        m_exitCode == exit_codes::done)
        m_exitCode = code;
    if (isForPrograms(m_session)) {
        if (id.isEmpty())
            warnOfKeys(*response);
        return;
    }
    if (!m_printsSuccesses)
        return;
    print(u"Request "_s + requestTitle(*response));
    print(u"  "_s + stateText(*response));
    // Only show keys and warnings for new requests, because a voter has already seen them.
    if (id.isEmpty()) {
        printIndented(keyLinesOf(*response));
        for (const QString &warning : api::warningLines(*response))
            print(u"  warning: "_s + terminalSafe(warning));
    }
}

void RequestSeries::fail(QJsonObject row, const client::ApiError &error)
{
    if (client::mayHaveWorked(error)) {
        row.insert(u"result"_s, u"unknown"_s);
        const QString id = row.value(u"id").toString();
        printError(u"May have been %1: %2. To check: sbctl request %3"_s.arg(
            m_done, nameOfRow(row), id.isEmpty() ? u"list"_s : u"show "_s + shortenedId(id)));
    } else {
        printError(u"Not %1: %2"_s.arg(m_done, nameOfRow(row)));
    }
    const int exitCode = m_session.reportCause(error);
    if (m_exitCode == exit_codes::done)
        m_exitCode = exitCode;
    m_hasFailedCall = true;
    m_isOver = client::endsSeries(error);
    if (!error.codeName.isEmpty())
        row.insert(u"error"_s, error.codeName);
    row.insert(u"detail"_s, core::textOf(error.error));
    m_rows.append(row);
}

void RequestSeries::leaveOut(const QString &id, const QString &secret, const QString &why)
{
    QJsonObject row = seriesRow(id, secret, u"not_sent"_s);
    row.insert(u"detail"_s, why);
    printError(u"Skipped: %1. %2"_s.arg(nameOfRow(row), why));
    m_rows.append(row);
    if (m_exitCode == exit_codes::done)
        m_exitCode = exit_codes::conflict;
}

int RequestSeries::end()
{
    const QString verb = m_done == "withdrawn"_L1 ? u"withdrew"_s : m_done;
    if (!isForPrograms(m_session))
        print(u"You %1 %2 of %3."_s.arg(verb).arg(m_successes).arg(m_rows.size()));
    else
        (void)m_session.showList(m_rows, {{u"ID"_s, u"id"_s},
                                          {u"RESULT"_s, u"result"_s},
                                          {u"STATUS"_s, u"request/status"_s},
                                          {u"SECRET"_s, u"secret"_s}});
    return m_exitCode;
}

} // namespace sb::cli
