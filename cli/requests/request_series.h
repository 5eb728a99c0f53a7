// Several votes or new requests in one command. Each is a call of its own, and has its own result.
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

    /// `done` is the result of a call that succeeds: `approved`.
    RequestSeries(Session &session, QString done) : m_session(session), m_done(std::move(done)) {}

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
};

} // namespace sb::cli
