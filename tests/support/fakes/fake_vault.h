// A fake of Vault's transit engine that checks every byte of each call and can simulate errors.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>

#include <QString>
#include <QStringList>

namespace sb::test {

class FakeVault
{
public:
    enum class Mood {
        Well,
        /// Closes the connection without an answer.
        Away,
        /// Never answers.
        Mute,
        /// Answers 200 with an invalid body.
        Garbage,
        /// Answers with far more bytes than expected.
        Endless,
        /// Answers 503 like a sealed Vault.
        Sealed,
        /// Decrypts every data key to a wrong one.
        OtherKey,
        /// Cannot decrypt earlier data keys.
        Amnesia,
        /// Answers 403 to every token.
        Forbids,
        /// Answers 307 with another address.
        Redirects,
    };

    explicit FakeVault(const QSslConfiguration &tls = {});

    [[nodiscard]] QUrl url() const { return m_server.url(); }

    /// Returns the errors in all requests so far. Tests expect none.
    [[nodiscard]] QStringList faults() const;
    [[nodiscard]] int calls(const QByteArray &path) const;

    void goAway() { m_server.goAway(); }

    void comeBack() { m_server.comeBack(); }

    std::atomic<Mood> mood = Mood::Well;
    /// The key version for new data keys.
    std::atomic<int> version = 1;
    /// Data keys of older versions cannot be decrypted.
    std::atomic<int> oldestVersion = 1;
    /// The number of 500 answers before the next good one.
    std::atomic<int> failFirst = 0;
    /// Remaining lifetime of the token in seconds. 0 means no limit.
    std::atomic<int> tokenSeconds = 0;
    std::atomic<bool> isRenewable = true;
    /// The token has the policy `root`.
    std::atomic<bool> isRoot = false;

    void setToken(const QByteArray &token);
    /// Runs in the server's thread before each decryption.
    void beforeDecrypt(std::function<void()> hook);

private:
    [[nodiscard]] ScriptedResponse respond(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse transit(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse logIn(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse token(const ScriptedRequest &request);
    void fault(const QString &what);

    mutable std::mutex m_mutex;
    QByteArray m_token = QByteArrayLiteral("s.token");
    int m_logins = 0;
    std::function<void()> m_beforeDecrypt;
    QStringList m_faults;
    /// Plaintext keys in base64 by wrapped key.
    std::map<QByteArray, QByteArray> m_keys;
    ScriptedHttpServer m_server;
};

} // namespace sb::test
