#include "cli/core/session.h"

#include "cli/core/object_output.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/contract/routes.h"
#include "shared/core/private_file.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::ApiResult;
using client::JsonResponse;

namespace {

/// Maximum number of times that a call is sent.
constexpr int maxAttempts = 4;
/// If the server asks for a longer delay, sbctl fails and leaves the retry to the user.
constexpr int maxRetryAfterSeconds = 10;

void printIfServerIsDefault(const SessionSettings &settings)
{
    if (settings.isDefaultServer)
        printError(u"This is the default address. To use a different server, set SB_SERVER or pass "
                   u"--server."_s);
}

/// Returns the error's text. If it starts with the name of an API parameter, refers to the matching
/// option or prompt instead.
QString textFor(const core::Error &error)
{
    const QString text = core::textOf(error);
    if (text.startsWith("justification "_L1))
        return u"The reason%1 Specify it with --reason."_s.arg(text.sliced(text.indexOf(u' ')));
    if (text.startsWith("new_password "_L1))
        return u"The new password"_s + text.sliced(text.indexOf(u' '));
    static const QStringList options{u"cursor"_s, u"days"_s, u"limit"_s};
    const bool isAboutOption = options.contains(text.section(u' ', 0, 0));
    return isAboutOption ? u"--"_s + text : text;
}

} // namespace

RetryPolicy::RetryPolicy() : m_backoff(m_random, {.first = 500ms, .max = 4s})
{}

bool RetryPolicy::allowsRetryAfter(const client::ApiError &error)
{
    // InProgress means that an earlier attempt, whose response was lost, may still be running.
    const bool isPassing = error.isTransient() || error.error.code == core::ErrorCode::InProgress;
    const int retryAfter = error.error.retryAfterSeconds;
    if (!isPassing || !error.refusedCertificate.isEmpty() || retryAfter > maxRetryAfterSeconds ||
        m_attempts == maxAttempts)
        return false;
    ++m_attempts;
    return client::pauseFor(m_backoff.next(retryAfter), {});
}

Session::Session(const SessionSettings &settings)
    : m_settings(settings), m_http(settings.transport), m_api(m_http, settings.server),
      m_tokens(settings.runtimeDirectory, settings.server)
{}

core::Result<core::SecretBytes> Session::token()
{
    if (isPipeline())
        return m_pipelineToken.clone();
    if (!hasTokenFile())
        return m_tokens.load();
    if (!m_fileToken.isEmpty())
        return m_fileToken.clone();
    const auto content = core::readPrivateFile(m_settings.tokenFile);
    if (!content)
        return core::failure(content.error().code, u"SB_TOKEN_FILE: "_s + content.error().message);
    auto token = tokenIn(*content);
    if (!token)
        return core::failure(token.error().code, u"SB_TOKEN_FILE: %1: %2"_s.arg(
                                                     m_settings.tokenFile, token.error().message));
    m_fileToken = std::move(*token);
    return m_fileToken.clone();
}

ApiResult<void> Session::renewPipelineLogin() const
{
    for (RetryPolicy policy;;) {
        auto token = logInAsPipeline(m_api, m_settings.server, m_settings.pipeline);
        if (token) {
            m_pipelineToken = std::move(*token);
            m_api.setToken(m_pipelineToken.clone());
            return {};
        }
        if (!policy.allowsRetryAfter(token.error()))
            return client::apiFailure(token);
    }
}

bool Session::hasLogin()
{
    if (isPipeline() && m_pipelineToken.isEmpty())
        orStop(renewPipelineLogin());
    auto held = token();
    if (!held) {
        printError(terminalSafe(held.error().message));
        return false;
    }
    if (held->isEmpty()) {
        printError(u"You are not logged in to %1. To log in, run: %2"_s.arg(
            m_settings.server.toDisplayString(), loginCommand()));
        printIfServerIsDefault(m_settings);
        return false;
    }
    m_api.setToken(std::move(*held));
    return true;
}

void Session::requireLogin()
{
    if (!hasLogin())
        throw Stop{exit_codes::notLoggedIn};
}

void Session::confirmLogin()
{
    requireLogin();
    (void)get(contract::pathOf(contract::routes::me));
}

const QJsonValue &Session::me()
{
    return m_me ? *m_me : m_me.emplace(get(contract::pathOf(contract::routes::me)).value);
}

ApiResult<JsonResponse> Session::tryGet(const QString &path, const client::Query &query)
{
    return waitWithRetry<JsonResponse>(
        [&](QObject *context, client::ResponseCallback<JsonResponse> callback) {
            m_api.get(path, query, context, std::move(callback));
        });
}

ApiResult<JsonResponse> Session::tryPost(const QString &path, const QByteArray &body,
                                         const QString &idempotencyKey)
{
    const auto start = [&](QObject *context, client::ResponseCallback<JsonResponse> callback) {
        m_api.post(path, body, idempotencyKey, context, std::move(callback));
    };
    return idempotencyKey.isEmpty() ? wait<JsonResponse>(start)
                                    : waitWithRetry<JsonResponse>(start);
}

client::DocumentResponse Session::send(const QByteArray &method, const QString &path,
                                       const QByteArray &body, const QString &idempotencyKey)
{
    client::ApiCall call{.method = method, .path = path, .body = body};
    if (!idempotencyKey.isEmpty())
        call.headers.emplace_back("Idempotency-Key"_ba, idempotencyKey.toLatin1());
    return exchange(std::move(call));
}

client::DocumentResponse Session::exchange(client::ApiCall call)
{
    using client::DocumentResponse;
    const auto start = [&](QObject *context, client::ResponseCallback<DocumentResponse> callback) {
        m_api.exchange(call, context, std::move(callback));
    };
    const bool hasKey = std::ranges::contains(call.headers, "Idempotency-Key"_ba,
                                              &client::HttpHeaders::value_type::first);
    auto response = hasKey || call.method == "GET" ? waitWithRetry<DocumentResponse>(start)
                                                   : wait<DocumentResponse>(start);
    // The body may contain a secret.
    core::wipe(call.body);
    return orStop(std::move(response));
}

QString Session::loginCommand() const
{
    using client::DocumentResponse;
    const auto methods = client::await<DocumentResponse>(
        [&](QObject *context, client::ResponseCallback<DocumentResponse> callback) {
            m_api.exchange({.path = contract::pathOf(contract::routes::authMethods), .timeout = 3s},
                           context, std::move(callback));
        });
    // Fall back to password login if the server doesn't respond.
    const QJsonObject offered = methods && methods->document
                                    ? methods->document->root().toQJson().toObject()
                                    : QJsonObject();
    const QString withPassword = u"sbctl login <email>"_s;
    if (!offered.contains("identity_provider"_L1))
        return withPassword;
    return offered.value("password"_L1).toBool() ? withPassword + u", or sbctl login --sso"_s
                                                 : u"sbctl login --sso"_s;
}

int Session::reportError(const client::ApiError &error) const
{
    const int exitCode = reportCause(error);
    if (error.isInDoubt)
        printError(u"The operation may have succeeded, so check before you retry."_s);
    return exitCode;
}

int Session::reportCause(const client::ApiError &error) const
{
    // Include the code, so that scripts can match it and users can look it up in docs/errors.md.
    const QString code = error.codeName.isEmpty() ? QString() : u" (%1)"_s.arg(error.codeName);
    printError(terminalSafe(textFor(error.error) + code));
    if (error.kind == client::ApiError::Kind::Unreachable || error.isForeign())
        printIfServerIsDefault(m_settings);
    if (std::max(error.status, error.foreignStatus) >= 500 && !error.correlationId.isEmpty())
        printError(terminalSafe(u"Correlation ID for the server log: "_s + error.correlationId));
    if (error.error.code == core::ErrorCode::PasswordChangeRequired)
        printError(u"To change your password, run: sbctl passwd"_s);
    else if (error.error.code == core::ErrorCode::SecondFactorSetupRequired)
        printError(u"To set up a second factor, run: sbctl second-factor enable"_s);
    else if (error.error.code == core::ErrorCode::Unauthenticated && !isPipeline())
        printError(
            hasTokenFile()
                ? terminalSafe(u"The token was read from SB_TOKEN_FILE: "_s + m_settings.tokenFile)
                : u"Your session has ended. To log in again, run: "_s + loginCommand());
    return exit_codes::of(error);
}

int Session::showList(const QJsonValue &list, const std::vector<Column> &columns)
{
    printList(*this, list, columns);
    return exit_codes::done;
}

int Session::showObject(const QJsonValue &object, const std::vector<Column> &columns)
{
    printObject(*this, object, columns);
    return exit_codes::done;
}

} // namespace sb::cli
