// A small HTTP/1.1 server in its own thread, for tests of clients. A function decides for each
// request: answer, answer late, close the connection, or never answer.
#pragma once

#include "shared/client/http_message.h"
#include "tests/support/fakes/event_thread.h"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include <QSslConfiguration>

namespace sb::test {

struct ScriptedRequest
{
    QByteArray method = {};
    /// Path and query as received.
    QByteArray target = {};
    /// Names are in lower case.
    client::HttpHeaders headers = {};
    QByteArray body = {};
    /// The server numbers its connections from 1.
    int connection = 0;

    /// Returns an empty value for a missing header.
    [[nodiscard]] QByteArray header(QByteArrayView lowerCaseName) const;
};

struct ScriptedResponse
{
    int status = 200;
    client::HttpHeaders headers = {};
    QByteArray body = {};
    std::chrono::milliseconds delay = {};
    /// Closes the connection without an answer.
    bool cut = false;
    /// Keeps the connection open and never answers.
    bool silent = false;
};

class ScriptedHttpServer
{
public:
    /// Runs in the server's thread, one request at a time.
    using Handler = std::function<ScriptedResponse(const ScriptedRequest &)>;

    /// Listens on a free port of 127.0.0.1. Uses TLS if `tls` holds a certificate and key.
    explicit ScriptedHttpServer(Handler handler, const QSslConfiguration &tls = {});
    ScriptedHttpServer(const ScriptedHttpServer &) = delete;
    ScriptedHttpServer &operator=(const ScriptedHttpServer &) = delete;
    ~ScriptedHttpServer();

    /// Returns the URL without a slash at the end.
    [[nodiscard]] QUrl url() const;
    [[nodiscard]] std::vector<ScriptedRequest> requests() const;
    [[nodiscard]] bool isOpen(int connection);
    /// Closes all connections. Afterwards, no request that was sent before reaches the handler.
    void dropConnections();
    /// Closes the port and all connections, like a server during a restart.
    void goAway();
    /// Listens on the same port again, optionally with another certificate.
    void comeBack(const QSslConfiguration &tls = {});

private:
    class Listener;

    Handler m_handler;
    bool m_isTls;
    quint16 m_port = 0;
    mutable std::mutex m_mutex;
    std::vector<ScriptedRequest> m_requests;
    Listener *m_listener = nullptr;
    EventThread m_thread;
};

} // namespace sb::test
