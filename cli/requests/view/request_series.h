// Sends several votes or new requests in one command. Each is a separate call with its own result.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <functional>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

/// Returns how to refer to the request's secret in a series: by name at a terminal, and by path in
/// piped or JSON output.
[[nodiscard]] QString secretInSeries(const Session &session, const api::AccessRequest &request);

class RequestSeries
{
public:
    using Call = std::function<client::ApiResult<api::AccessRequest>()>;

    /// `done` is the result to report for a successful call, such as `approved`.
    RequestSeries(Session &session, QString done) : m_session(session), m_done(std::move(done)) {}

    /// Suppresses success messages. Used for sets, whose members were just listed.
    void printOnlyFailures() { m_printsSuccesses = false; }

    [[nodiscard]] bool hasFailedCall() const { return m_hasFailedCall; }

    /// Runs `call`, unless an earlier failure showed that it can't succeed. `id` is empty for a new
    /// request.
    void send(const QString &id, const QString &secret, const Call &call);
    /// Records a request that is skipped because it's in the wrong state.
    void leaveOut(const QString &id, const QString &secret, const QString &why);
    /// Prints the summary. Returns the exit code of the first failure, or `done`.
    [[nodiscard]] int end();

private:
    void fail(QJsonObject row, const client::ApiError &error);

    Session &m_session;
    QString m_done;
    QJsonArray m_rows;
    int m_successes = 0;
    int m_exitCode = exit_codes::done;
    bool m_isOver = false;
    bool m_hasFailedCall = false;
    bool m_printsSuccesses = true;
};

} // namespace sb::cli
