// Manages the token for Vault or OpenBao. A given token is renewed before it expires, and its file
// is read again. Otherwise the token comes from a login.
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

/// Returns answers of every status as values. Returns Unavailable if no answer arrived.
using Send = std::function<core::Result<Response>(const Call &, const core::SecretBytes &token,
                                                  const std::stop_token &)>;

/// StoreDown means that the operator must fix the settings or Vault. Its message names the cause
/// and the setting. Unavailable means that the fault may pass within seconds. Thread-safe, if each
/// thread has its own `Send`.
class Session
{
public:
    using Now = std::function<std::chrono::steady_clock::time_point()>;

    /// `nameSpace` is the one that all calls name, or empty. `connect` creates the Send for the
    /// thread that renews a given token. `retryPause` is the pause before the next attempt after a
    /// failure. The token's file is read at least this often. `now` times the logins.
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
    /// Call after Vault answered 403 to `refused`. Returns a new token, or the same one if there is
    /// no other.
    [[nodiscard]] core::Result<core::SecretBytes>
    tokenAfter(const core::SecretBytes &refused, const Send &send, const std::stop_token &stop);
    /// Checks whether Vault accepts the token. A policy may forbid the token to look itself up.
    /// `alsoOpen` is then a path that every usable token may read. Empty if there is none.
    [[nodiscard]] core::Result<void> check(const core::SecretBytes &token, const QString &alsoOpen,
                                           const Send &send, const std::stop_token &stop) const;

    /// Returns whether Vault has refused the secret ID of the last login, and not accepted it
    /// since.
    [[nodiscard]] bool isSecretIdRefused() const;

    /// Returns when the given token expires despite renewals. Unset for logins and for tokens
    /// without such a limit.
    [[nodiscard]] std::optional<core::Timestamp> lastDay() const;

    /// Vault refuses a call outside its namespace as it refuses a wrong login or policy. Returns a
    /// space and a sentence that names the setting, or nothing if that is set.
    [[nodiscard]] const QString &namespaceHint() const { return m_namespaceHint; }

private:
    struct FailedLogin
    {
        /// The body of the call. Another one is sent without a pause.
        core::SecretBytes sent = {};
        core::Error error = {};
        std::chrono::steady_clock::time_point nextTry = {};
        /// How often Vault has refused this secret ID.
        std::size_t refusals = 0;
    };

    /// Returns the last error while the same login must pause. Requires the lock.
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
    /// m_mutex guards this and all following members. Empty before the first login.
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
