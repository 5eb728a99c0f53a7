// Manages the token for Vault or OpenBao. A configured token is renewed before it expires, and its
// file is reread. If no token is configured, the session gets one by logging in.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/vault/credentials.h"
#include "shared/outbound/vault/token_life.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <stop_token>
#include <thread>

#include <QByteArray>
#include <QString>

namespace sb::vault {

struct Call
{
    QByteArray method = QByteArrayLiteral("GET");
    /// Path after `/v1/`, percent-encoded.
    QString path = {};
    QByteArray body = {};
};

struct Response
{
    int status = 0;
    core::SecretBytes body = {};
};

/// Sends a call and returns the response, whatever its status. Fails with Unavailable if there is
/// no response.
using Send = std::function<core::Result<Response>(const Call &, const core::SecretBytes &token,
                                                  const std::stop_token &)>;

/// In errors, StoreDown means that the operator must fix the settings or Vault, and the message
/// names the cause and the setting. Unavailable means that the problem may clear up within seconds.
/// Thread-safe, as long as each thread has its own `Send`.
class Session
{
public:
    using Now = std::function<std::chrono::steady_clock::time_point()>;

    /// `nameSpace` is the Vault namespace that all calls use, or empty. `connect` creates the Send
    /// for the thread that renews a configured token. `retryPause` is the delay before retrying
    /// after a failure, and the token's file is reread at least this often. `now` is the clock for
    /// timing logins.
    Session(
        Credentials credentials, const QString &nameSpace, std::function<Send()> connect,
        std::chrono::milliseconds retryPause = std::chrono::seconds(15),
        Now now = [] { return std::chrono::steady_clock::now(); });
    Session(const Session &) = delete;
    Session &operator=(const Session &) = delete;
    ~Session();

    /// Returns the current token. Logs in first if there is none or if the last login expires soon.
    [[nodiscard]] core::Result<core::SecretBytes> token(const Send &send,
                                                        const std::stop_token &stop);
    /// Call this after Vault responded to the token `refused` with 403. Returns a new token, or the
    /// same one if no other is available.
    [[nodiscard]] core::Result<core::SecretBytes>
    tokenAfter(const core::SecretBytes &refused, const Send &send, const std::stop_token &stop);
    /// Checks whether Vault accepts the token. Because a policy may forbid the token from looking
    /// itself up, we fall back to `alsoOpen`, a path that every usable token may read. Pass an
    /// empty string if there is none.
    [[nodiscard]] core::Result<void> check(const core::SecretBytes &token, const QString &alsoOpen,
                                           const Send &send, const std::stop_token &stop) const;

    /// True if Vault rejected the secret ID in the last login, and hasn't accepted it since.
    [[nodiscard]] bool isSecretIdRefused() const;

    /// Returns when the configured token will expire even if it's renewed. Unset for logins and for
    /// tokens without such a limit.
    [[nodiscard]] std::optional<core::Timestamp> lastDay() const;

    /// Returns a sentence to append to an error, which suggests setting the namespace. It starts
    /// with a space, and is empty if the namespace is set. It helps because Vault rejects a call to
    /// the wrong namespace just like a wrong login or policy.
    [[nodiscard]] const QString &namespaceHint() const { return m_namespaceHint; }

private:
    struct FailedLogin
    {
        /// The body of the failed call. A login with a different body doesn't have to wait for
        /// `nextTry`.
        core::SecretBytes sent = {};
        core::Error error = {};
        std::chrono::steady_clock::time_point nextTry = {};
        /// How often Vault has refused this secret ID.
        std::size_t refusals = 0;
    };

    /// Logs in. While the same login is paused after a failure, returns the last error instead. The
    /// caller must hold m_mutex.
    [[nodiscard]] core::Result<void> logIn(const Send &send, const std::stop_token &stop);
    /// Keeps the token from a login response. Requires the lock.
    [[nodiscard]] core::Result<void> takeLogin(const core::Result<Response> &response);
    [[nodiscard]] QString loginRefused(int status) const;
    [[nodiscard]] core::Result<Call> loginCall() const;
    /// Reads a new token from the file, if there is one. Requires the lock.
    void readFile();

    /// Runs in m_thread.
    void keepAlive(const std::stop_token &stop);
    [[nodiscard]] core::Result<TokenLife> prolong(const core::SecretBytes &token, const Send &send,
                                                  const std::stop_token &stop) const;
    void waitForAnother(const core::SecretBytes &than, std::chrono::milliseconds pause,
                        const std::stop_token &stop);
    void warnIfChanged(const QString &warning);

    const Credentials m_credentials;
    const QString m_namespaceHint;
    const std::function<Send()> m_connect;
    const std::chrono::milliseconds m_retryPause;
    const Now m_now;
    /// Microseconds since 1970, 0 for none. Atomic, because readers must not wait for a login.
    std::atomic<std::int64_t> m_lastDay = 0;
    mutable std::mutex m_mutex;
    /// The current token, which is empty before the first login. m_mutex guards this member and all
    /// that follow.
    core::SecretBytes m_token;
    /// When the token of a login must be replaced.
    std::optional<std::chrono::steady_clock::time_point> m_renewAt;
    std::optional<FailedLogin> m_failedLogin;
    QString m_fileProblem;
    std::condition_variable_any m_changed;
    QString m_lastWarning;
    std::jthread m_thread;
};

} // namespace sb::vault
