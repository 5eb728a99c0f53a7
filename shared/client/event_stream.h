// Follows GET /events until it is stopped. After a lost connection it resumes at the last event,
// with exponential backoff and jitter.
#pragma once

#include "shared/client/backoff.h"
#include "shared/client/event_parser.h"
#include "shared/client/http_client.h"
#include "shared/core/secret_bytes.h"

#include <memory>

#include <QJsonObject>
#include <QObject>
#include <QTimer>

namespace sb::client {

struct ChangeNotice
{
    /// Id from which a later connection can resume.
    QString id = {};
    /// e.g. `request.submit`
    QString type = {};
    /// Object `{id, type, resource, at, actor, status, request_id?, data}` as the server sent it.
    QJsonObject content = {};

    /// Returns the id of the access request that the event concerns, or an empty string.
    [[nodiscard]] QString requestId() const
    {
        return content.value(QLatin1StringView("request_id")).toString();
    }
};

/// Lives in the thread of its client.
class EventStream : public QObject
{
    Q_OBJECT

public:
    /// `client` and `random` must outlive this object. `server` works as in ApiChannel.
    EventStream(HttpClient &client, const QUrl &server, crypto::RandomSource &random,
                BackoffLimits pauses = {.max = std::chrono::seconds(30)},
                QObject *parent = nullptr);
    ~EventStream() override;

    /// Sets the token for future connections. A running stream reconnects immediately.
    void setToken(core::SecretBytes token);
    /// Starts after the event with that id. Without an id, it starts with new events only.
    void start(const QString &lastEventId = {});
    /// No signal is emitted afterwards until start().
    void stop();

    /// Id of the last event. Another run can pass it to start().
    [[nodiscard]] const QString &lastEventId() const { return m_lastId; }

    [[nodiscard]] bool isConnected() const { return m_isConnected; }

Q_SIGNALS:
    /// Emitted on every connection. From here on, changed() reports every further change.
    void connected();
    void changed(const sb::client::ChangeNotice &notice);
    /// The server cannot replay the missed events. Receivers must reload their data.
    void resetRequired();
    /// The connection was lost. The next attempt follows after `pause`.
    void disconnected(const sb::client::ApiError &error, std::chrono::milliseconds pause);
    /// The stream was permanently refused, for example because of an invalid token. No further
    /// attempt is made until start().
    void refused(const sb::client::ApiError &error);

private:
    void open();
    void close();
    void read(const QByteArray &bytes);
    void lose(const ApiError &error);

    HttpClient &m_client;
    QUrl m_url;
    Backoff m_backoff;
    core::SecretBytes m_token;
    QString m_lastId;
    EventParser m_parser;
    HttpStream *m_stream = nullptr;
    QTimer m_retry;
    bool m_isRunning = false;
    bool m_isConnected = false;
    bool m_wasConnected = false;
};

} // namespace sb::client
