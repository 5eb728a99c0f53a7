// Sends HTTP calls one after the other. It runs the event loop of the calling thread while it
// waits, so a server in the same thread can answer.
#pragma once

#include "shared/client/http_client.h"

#include <functional>

#include <QJsonObject>
#include <QJsonValue>

namespace sb::test {

struct Reply
{
    /// 0 if there was no answer.
    int status = 0;
    client::HttpHeaders headers = {};
    QByteArray body = {};

    /// Returns an empty value for a missing header.
    [[nodiscard]] QByteArray header(QByteArrayView lowerCaseName) const;
    [[nodiscard]] QJsonValue json() const;

    [[nodiscard]] QJsonObject object() const { return json().toObject(); }

    /// Returns the error code of a problem document, or an empty string for other answers.
    [[nodiscard]] QString error() const { return object().value(u"error").toString(); }
};

struct Call
{
    QByteArray method = QByteArrayLiteral("GET");
    QString path = {};
    QByteArray body = {};
    client::HttpHeaders headers = {};
};

class HttpCaller
{
public:
    using Observer = std::function<void(const Call &, const Reply &)>;

    explicit HttpCaller(const QUrl &server, const client::TransportSettings &transport = {});

    /// The observer sees every call and its answer before `send` returns.
    void observe(Observer observer) { m_observer = std::move(observer); }

    [[nodiscard]] Reply send(const Call &call);
    /// Sends all calls at once, on several connections up to the client's limit.
    [[nodiscard]] std::vector<Reply> sendAll(const std::vector<Call> &calls);

private:
    [[nodiscard]] client::HttpRequest requestOf(const Call &call) const;

    QUrl m_server;
    client::HttpClient m_client;
    Observer m_observer = [](const Call &, const Reply &) {};
};

/// Returns `{"Authorization": "Bearer …"}`.
[[nodiscard]] client::HttpHeaders bearer(const QByteArray &token);

} // namespace sb::test
