// Several votes or new requests in one command. Each is a call of its own, and has its own result.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <functional>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

/// Returns the name of the request's secret in a series. Pipes and JSON keep the path.
[[nodiscard]] QString secretInSeries(const Session &session, const api::AccessRequest &request);

class RequestSeries
{
public:
    using Call = std::function<client::ApiResult<api::AccessRequest>()>;

    /// `done` is the result of a call that succeeds: `approved`.
    RequestSeries(Session &session, QString done) : m_session(session), m_done(std::move(done)) {}

    /// For a set, whose members the user has just seen listed.
    void printOnlyFailures() { m_printsSuccesses = false; }

    [[nodiscard]] bool hasFailedCall() const { return m_hasFailedCall; }

    /// Makes the call, unless an earlier one has shown that it cannot succeed. `id` is empty for a
    /// new request.
    void send(const QString &id, const QString &secret, const Call &call);
    /// Records a request that gets no call, because its state is wrong.
    void leaveOut(const QString &id, const QString &secret, const QString &why);
    /// Prints what is not told yet. Returns the exit code of the first failure, or `done`.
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
