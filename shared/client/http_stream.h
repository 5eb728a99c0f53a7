// An HTTP response that is read as it arrives. Use it for endless streams, and for responses that
// are too large to keep in memory.
#pragma once

#include "shared/client/api_error.h"
#include "shared/client/http_message.h"

#include <QNetworkReply>
#include <QObject>
#include <QTimer>

namespace sb::client {

/// Lives in the thread of its client. Destroying it ends the call. Signals come from the event
/// loop. A receiver may destroy this object only with deleteLater.
class HttpStream : public QObject
{
    Q_OBJECT

public:
    /// Takes ownership of the reply. `silence` is the longest time without data.
    HttpStream(QNetworkReply *reply, std::chrono::milliseconds silence);
    ~HttpStream() override;

    /// Returns a response header. Empty before opened(), or if the response doesn't have it.
    [[nodiscard]] QByteArray header(const QByteArray &name) const
    {
        return m_reply->rawHeader(name);
    }

Q_SIGNALS:
    /// The headers of a 2xx response have arrived, and its content type is the one that the request
    /// accepts.
    void opened();
    void received(const QByteArray &bytes);
    /// The response is complete.
    void ended();
    /// The stream failed. `error` is the result of errorIn(), or Unreachable if the connection
    /// broke or the `silence` limit was exceeded.
    void failed(const sb::client::ApiError &error);

private:
    void read();
    void finish();
    void failOnSilence();
    void fail(const ApiError &error);
    [[nodiscard]] int status() const;
    [[nodiscard]] std::optional<ApiError> takeError();

    QNetworkReply *m_reply;
    QTimer m_silence;
    QByteArray m_refusal;
    bool m_isOpen = false;
    bool m_isOver = false;
};

} // namespace sb::client
