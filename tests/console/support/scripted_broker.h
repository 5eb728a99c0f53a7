// Servers that fail in defined ways.
#pragma once

#include "console/app/console_application.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <atomic>
#include <map>

#include <QTemporaryDir>

namespace sb::test {

/// Replies like a server without requests, until other replies are set.
class ScriptedBroker
{
    // Declared before the server, whose thread uses them.
    std::mutex m_mutex;
    std::map<QByteArray, ScriptedResponse, std::greater<>> m_responses;

public:
    explicit ScriptedBroker(const QSslConfiguration &tls = {});

    /// Sets the reply for all calls without a reply of their own.
    void setResponse(int status, const QByteArray &body);
    /// Sets the reply for calls that start with `start`, e.g. `GET /api/v1/events`.
    void setResponse(const QByteArray &start, const ScriptedResponse &given);
    /// Returns the number of received calls that start with `start`.
    [[nodiscard]] int count(const QByteArray &start) const;

    ScriptedHttpServer server;
};

/// Forwards all calls to a real server but replaces some replies. The server has then processed the
/// call, but the client does not receive the result. Event streams are not supported.
class SpoilingProxy
{
    // Declared before the server, whose thread uses them.
    QUrl m_server;
    std::mutex m_mutex;
    std::map<QByteArray, ScriptedResponse> m_spoiled;
    std::map<QByteArray, std::chrono::milliseconds> m_delays;
    std::atomic_bool m_isClosing = false;

public:
    explicit SpoilingProxy(const QUrl &server);

    /// The real server may run in this thread, so the proxy must stop waiting for it.
    ~SpoilingProxy() { m_isClosing = true; }

    /// Replaces the replies to calls that start with `start`, e.g. `POST /api/v1/requests`.
    void spoil(const QByteArray &start, const ScriptedResponse &instead);
    /// Delays the replies to calls that start with `start`.
    void delay(const QByteArray &start, std::chrono::milliseconds by);
    /// Ends all replacements and delays.
    void spoilNothing();
    /// Returns all received calls that start with `start`.
    [[nodiscard]] std::vector<ScriptedRequest> requests(const QByteArray &start) const;
    /// Returns the calls that submit a patch or a read. The previews of a form do not count.
    [[nodiscard]] std::vector<ScriptedRequest> submissions() const;

    ScriptedHttpServer server;

private:
    [[nodiscard]] ScriptedResponse responseTo(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse pass(const ScriptedRequest &request) const;
};

/// Console that signs in immediately.
struct ScriptedConsole
{
    explicit ScriptedConsole(const console::ConnectionProfile &profile,
                             const QString &email = QStringLiteral("a@b"),
                             const QString &password = QStringLiteral("p"));

    explicit ScriptedConsole(const QUrl &url)
        : ScriptedConsole(console::ConnectionProfile{.id = QStringLiteral("p"), .server = url})
    {}

    QTemporaryDir settings;
    console::ConsoleApplication app;
};

/// Returns JSON with apostrophes replaced by quotation marks.
[[nodiscard]] QByteArray json(QByteArray text);

/// Returns the id of the request with that number, in the server's format.
[[nodiscard]] QByteArray requestId(int number);
[[nodiscard]] QByteArray requestOf(int number, const QByteArray &status);
/// Returns a list of `count` pending requests.
[[nodiscard]] QByteArray waitingRequests(int count);

} // namespace sb::test
