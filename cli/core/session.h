// Shared state of one sbctl run: the server, the login and the output format.
#pragma once

#include "cli/core/pipeline_login.h"
#include "cli/core/token_store.h"
#include "cli/terminal/output.h"
#include "cli/terminal/stop.h"
#include "shared/client/await.h"
#include "shared/client/backoff.h"
#include "shared/client/request_api.h"
#include "shared/client/typed_response.h"

#include <type_traits>

#include <QStringList>

namespace sb::cli {

enum class OutputForm { Table, Json };

struct SessionSettings
{
    QUrl server = {};
    /// No option, variable or earlier login names the server.
    bool isDefaultServer = false;
    client::TransportSettings transport = {};
    OutputForm form = OutputForm::Table;
    QString runtimeDirectory = {};
    /// File with an API token (SB_TOKEN_FILE), which replaces the login. Empty if it is not set.
    QString tokenFile = {};
    PipelineSettings pipeline = {};
};

/// Where a column is shown. Scripts read the output that goes to a file or a pipe, so it keeps the
/// columns of version 0.1.0.
enum class Shown {
    Everywhere,
    InPipes,
    AtTerminal,
    /// At a terminal that is wide enough for the whole table.
    AtWideTerminal,
};

/// A column of a table, or a line of an object. `member` may be a path such as `location/kv_mount`,
/// or several separated by `|`: the first one with a value counts.
struct Column
{
    QString title = {};
    QString member = {};
    Shown shown = Shown::Everywhere;
};

/// Allows a few retries of an idempotent call within seconds, so that a command survives a server
/// restart or a short overload. One object serves one call.
class RetryPolicy
{
public:
    RetryPolicy();

    /// Waits and returns true if a retry may help. Otherwise returns false at once.
    [[nodiscard]] bool allowsRetryAfter(const client::ApiError &error);

private:
    crypto::SystemRandom m_random;
    client::Backoff m_backoff;
    int m_attempts = 1;
};

class Session
{
public:
    explicit Session(const SessionSettings &settings);

    [[nodiscard]] client::BrokerClient &api() { return m_api; }

    [[nodiscard]] const client::BrokerClient &api() const { return m_api; }

    [[nodiscard]] const client::RequestApi &requests() const { return m_requests; }

    /// For answers that are read as they arrive.
    [[nodiscard]] client::HttpClient &http() { return m_http; }

    [[nodiscard]] const TokenStore &tokens() const { return m_tokens; }

    [[nodiscard]] OutputForm form() const { return m_settings.form; }

    [[nodiscard]] const QUrl &server() const { return m_settings.server; }

    [[nodiscard]] const client::TransportSettings &transport() const
    {
        return m_settings.transport;
    }

    /// True if calls use an API token. Login and logout have no effect then.
    [[nodiscard]] bool hasTokenFile() const { return !m_settings.tokenFile.isEmpty(); }

    /// True if sbctl logs in by itself, for each command. It stores no login then.
    [[nodiscard]] bool isPipeline() const { return !m_settings.pipeline.account.isEmpty(); }

    /// Returns the token of SB_TOKEN_FILE, else that of the login. Empty without a login.
    [[nodiscard]] core::Result<core::SecretBytes> token();
    /// Sets the token for all later calls. Returns false after printing an error if there is none.
    [[nodiscard]] bool hasLogin();
    /// The same, but ends the command without a login.
    void requireLogin();
    /// Also asks the server whether it accepts the token. Otherwise people type a secret before
    /// they learn that their login has ended.
    void confirmLogin();

    /// `name` is as for client::ServerFeatures::has. Most commands need neither of these,
    /// because the error of a refused call says that the server is too old.
    [[nodiscard]] bool hasFeature(const QString &name) const;
    /// Ends the command if the server is too old, before the user types or anything is changed.
    void requireFeature(const QString &name) const;

    /// Runs `start(context, callback)` and waits for the result. `start` may run twice.
    template <typename T, typename Start>
    [[nodiscard]] client::ApiResult<T> wait(Start &&start) const
    {
        client::ApiResult<T> response = client::await<T>(start);
        // The server has changed nothing yet, so the same call can follow.
        if (!response && provesAgain(response.error()))
            return client::await<T>(start);
        return response;
    }

    /// If the error is that a recent login is needed, asks for one and returns true if it is there.
    /// A pipeline whose login has ended logs in again.
    [[nodiscard]] bool provesAgain(const client::ApiError &error) const;

    /// The same with a few retries while the server is unavailable or busy. Only for idempotent
    /// calls, such as those with an Idempotency-Key.
    template <typename T, typename Start>
    [[nodiscard]] client::ApiResult<T> waitWithRetry(const Start &start) const
    {
        bool wasInDoubt = false;
        for (RetryPolicy policy;;) {
            client::ApiResult<T> response = wait<T>(start);
            if (response)
                return response;
            client::ApiError &error = response.error();
            // Only the server's verdict settles what an earlier attempt has done.
            if (wasInDoubt && (error.isForeign() || error.isTransient()))
                error.isInDoubt = true;
            wasInDoubt = error.isInDoubt;
            if (!policy.allowsRetryAfter(error))
                return response;
        }
    }

    /// Returns the response. If the call failed, prints the error and ends the command.
    template <typename T> T orStop(client::ApiResult<T> response) const
    {
        if (!response)
            throw Stop{reportError(response.error())};
        if constexpr (!std::is_void_v<T>)
            return std::move(*response);
    }

    /// Calls a method of a typed client, or ends the command if it fails.
    template <typename Response, typename... Given>
    Response call(const client::Method<Response, Given...> &method,
                  const std::type_identity_t<Given> &...given) const
    {
        return orStop(
            wait<Response>([&](QObject *context, client::ResponseCallback<Response> callback) {
                method(given..., context, std::move(callback));
            }));
    }

    /// Calls an idempotent method of a typed client, with the retries of waitWithRetry.
    template <typename Response, typename... Given>
    [[nodiscard]] client::ApiResult<Response>
    tryCall(const client::Method<Response, Given...> &method,
            const std::type_identity_t<Given> &...given) const
    {
        return waitWithRetry<Response>(
            [&](QObject *context, client::ResponseCallback<Response> callback) {
                method(given..., context, std::move(callback));
            });
    }

    /// Send a call, or end the command if it fails. A GET, and a call with an Idempotency-Key, is
    /// retried.
    [[nodiscard]] client::JsonResponse get(const QString &path, const client::Query &query = {})
    {
        return orStop(tryGet(path, query));
    }

    client::JsonResponse post(const QString &path, const QByteArray &body = {},
                              const QString &idempotencyKey = {})
    {
        return orStop(tryPost(path, body, idempotencyKey));
    }

    /// For answers that may contain a secret.
    client::DocumentResponse send(const QByteArray &method, const QString &path,
                                  const QByteArray &body = {}, const QString &idempotencyKey = {});
    client::DocumentResponse exchange(client::ApiCall call);

    /// The same for commands that can go on without the answer.
    [[nodiscard]] client::ApiResult<client::JsonResponse> tryGet(const QString &path,
                                                                 const client::Query &query = {});
    [[nodiscard]] client::ApiResult<client::JsonResponse>
    tryPost(const QString &path, const QByteArray &body = {}, const QString &idempotencyKey = {});

    /// Returns the command that logs in to this server.
    [[nodiscard]] QString loginCommand() const;

    /// Prints why a call failed and returns the exit code for it.
    [[nodiscard]] int reportError(const client::ApiError &error) const;
    /// The same, for a caller that explains on its own what the server may have done.
    [[nodiscard]] int reportCause(const client::ApiError &error) const;

    /// Print a list or an object in the requested format. Return `done`.
    [[nodiscard]] int showList(const QJsonValue &list, const std::vector<Column> &columns);
    [[nodiscard]] int showObject(const QJsonValue &object, const std::vector<Column> &columns);

private:
    [[nodiscard]] client::ApiResult<void> renewPipelineLogin() const;

    SessionSettings m_settings;
    client::HttpClient m_http;
    /// Any call may replace the login of a pipeline.
    mutable client::BrokerClient m_api;
    mutable core::SecretBytes m_pipelineToken;
    client::RequestApi m_requests{m_api};
    TokenStore m_tokens;
    /// The token of SB_TOKEN_FILE. It may be a pipe, which can be read once.
    core::SecretBytes m_fileToken;
};

} // namespace sb::cli
