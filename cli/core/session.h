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
    /// Whether `server` is the built-in default, because no option, variable or earlier login
    /// specified one.
    bool isDefaultServer = false;
    client::TransportSettings transport = {};
    OutputForm form = OutputForm::Table;
    QString runtimeDirectory = {};
    /// File with an API token (SB_TOKEN_FILE), which replaces the login. Empty if it is not set.
    QString tokenFile = {};
    PipelineSettings pipeline = {};
};

/// Where a column is shown. Scripts read redirected output, so its columns and their order never
/// change.
enum class Shown {
    Everywhere,
    InPipes,
    AtTerminal,
    /// At a terminal that is wide enough for the whole table.
    AtWideTerminal,
};

/// A table column, or one line of an object. `member` may be a path such as `location/kv_mount`, or
/// several paths separated by `|`, in which case the first with a value is used.
struct Column
{
    QString title = {};
    QString member = {};
    Shown shown = Shown::Everywhere;
    /// If this is set and returns a text for the object, the text is shown instead of `member`.
    QString (*replacement)(const QJsonValue &object) = nullptr;
};

/// Allows a few quick retries of an idempotent call, so that a command survives a server restart or
/// a brief overload. Use a new object for each call.
class RetryPolicy
{
public:
    RetryPolicy();

    /// If a retry may help, waits and returns true. Otherwise returns false immediately.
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

    /// The raw HTTP client, for streaming responses.
    [[nodiscard]] client::HttpClient &http() { return m_http; }

    [[nodiscard]] const TokenStore &tokens() const { return m_tokens; }

    [[nodiscard]] OutputForm form() const { return m_settings.form; }

    [[nodiscard]] const QUrl &server() const { return m_settings.server; }

    [[nodiscard]] const client::TransportSettings &transport() const
    {
        return m_settings.transport;
    }

    /// Returns whether calls use an API token. If so, login and logout don't apply.
    [[nodiscard]] bool hasTokenFile() const { return !m_settings.tokenFile.isEmpty(); }

    /// Returns whether sbctl logs in automatically for each command, without storing the login.
    [[nodiscard]] bool isPipeline() const { return !m_settings.pipeline.account.isEmpty(); }

    /// Returns the pipeline's token, the token in SB_TOKEN_FILE, or the stored login's token. The
    /// result is empty if the user isn't logged in.
    [[nodiscard]] core::Result<core::SecretBytes> token();
    /// Sets the token for all later calls. If there is none, prints an error and returns false.
    [[nodiscard]] bool hasLogin();
    /// Like hasLogin(), but ends the command if the user isn't logged in.
    void requireLogin();
    /// Like requireLogin(), but also checks that the server accepts the token, so that users don't
    /// type a secret only to learn that their session has ended.
    void confirmLogin();
    /// Returns the caller's account and permissions, which are only fetched once.
    [[nodiscard]] const QJsonValue &me();

    /// Runs `start(context, callback)` and waits for the result. `start` may run twice.
    template <typename T, typename Start>
    [[nodiscard]] client::ApiResult<T> wait(Start &&start) const
    {
        client::ApiResult<T> response = client::await<T>(start);
        // The server hasn't changed anything yet, so it's safe to repeat the call.
        if (!response && provesAgain(response.error()))
            return client::await<T>(start);
        return response;
    }

    /// If `error` requires a recent login, asks the user to log in again and returns whether that
    /// succeeded. A pipeline whose session has ended logs in again automatically.
    [[nodiscard]] bool provesAgain(const client::ApiError &error) const;

    /// Like wait(), but retries a few times while the server is unavailable or busy. Only use it
    /// for idempotent calls, such as those with an Idempotency-Key.
    template <typename T, typename Start>
    [[nodiscard]] client::ApiResult<T> waitWithRetry(const Start &start) const
    {
        bool wasInDoubt = false;
        for (RetryPolicy policy;;) {
            client::ApiResult<T> response = wait<T>(start);
            if (response)
                return response;
            client::ApiError &error = response.error();
            // If an earlier attempt may have succeeded, keep the result marked as in doubt until
            // the server itself gives a definite response.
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

    /// These send a call, and end the command if it fails. GETs and calls with an Idempotency-Key
    /// are retried.
    [[nodiscard]] client::JsonResponse get(const QString &path, const client::Query &query = {})
    {
        return orStop(tryGet(path, query));
    }

    client::JsonResponse post(const QString &path, const QByteArray &body = {},
                              const QString &idempotencyKey = {})
    {
        return orStop(tryPost(path, body, idempotencyKey));
    }

    /// Use these instead of get() and post() if the response may contain a secret.
    client::DocumentResponse send(const QByteArray &method, const QString &path,
                                  const QByteArray &body = {}, const QString &idempotencyKey = {});
    client::DocumentResponse exchange(client::ApiCall call);

    /// Like get() and post(), but these return the error, for commands that can continue without
    /// the response.
    [[nodiscard]] client::ApiResult<client::JsonResponse> tryGet(const QString &path,
                                                                 const client::Query &query = {});
    [[nodiscard]] client::ApiResult<client::JsonResponse>
    tryPost(const QString &path, const QByteArray &body = {}, const QString &idempotencyKey = {});

    /// Returns the command that logs in to this server.
    [[nodiscard]] QString loginCommand() const;

    /// Prints why a call failed and returns the exit code for it.
    [[nodiscard]] int reportError(const client::ApiError &error) const;
    /// Like reportError(), but doesn't warn that the operation may have succeeded. The caller
    /// explains that itself.
    [[nodiscard]] int reportCause(const client::ApiError &error) const;

    /// These print a list or an object in the requested format, and return `done`.
    [[nodiscard]] int showList(const QJsonValue &list, const std::vector<Column> &columns);
    [[nodiscard]] int showObject(const QJsonValue &object, const std::vector<Column> &columns);

private:
    [[nodiscard]] client::ApiResult<void> renewPipelineLogin() const;

    SessionSettings m_settings;
    client::HttpClient m_http;
    /// Mutable, because any call may renew a pipeline's login.
    mutable client::BrokerClient m_api;
    mutable core::SecretBytes m_pipelineToken;
    client::RequestApi m_requests{m_api};
    TokenStore m_tokens;
    /// Caches the token from SB_TOKEN_FILE, because the file may be a pipe that can only be read
    /// once.
    core::SecretBytes m_fileToken;
    std::optional<QJsonValue> m_me;
};

} // namespace sb::cli
