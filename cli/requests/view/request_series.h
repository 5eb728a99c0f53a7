// Reports on several new or decided requests in one command, with a result for each.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <functional>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

class RequestSeries
{
public:
    using Call = std::function<client::ApiResult<api::AccessRequest>()>;

    /// `done` is the result to report for a successful call, such as `approved`.
    RequestSeries(Session &session, QString done) : m_session(session), m_done(std::move(done)) {}

    /// Suppresses success messages. Used for sets, whose members were just listed.
    void printOnlyFailures() { m_printsSuccesses = false; }

    /// Makes the summary count the whole set, if the results don't cover all of its members.
    void countAgainstSet(qsizetype size) { m_setSize = size; }

    /// Submits a request with `call`, unless an earlier failure showed that it can't succeed.
    void send(const QString &secret, const Call &call);
    void addDecided(const api::AccessRequest &request);
    /// Records that the call to decide these requests failed.
    void addRefused(const std::vector<api::AccessRequest> &requests, const client::ApiError &error);
    /// Records a request that wasn't part of the decision.
    void leaveOut(const api::AccessRequest &request, const QString &why);
    /// Prints the summary. Returns the exit code of the first failure, or `done`.
    [[nodiscard]] int end();

private:
    [[nodiscard]] QJsonObject rowOf(const api::AccessRequest &request, const QString &result) const;
    void succeed(QJsonObject row, const api::AccessRequest &request);
    void fail(const QList<QJsonObject> &rows, const client::ApiError &error);
    void keepFirstFailure(int exitCode);

    Session &m_session;
    QString m_done;
    QJsonArray m_rows;
    int m_successes = 0;
    qsizetype m_setSize = 0;
    int m_exitCode = exit_codes::done;
    bool m_isOver = false;
    bool m_printsSuccesses = true;
};

} // namespace sb::cli
