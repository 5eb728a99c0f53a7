// An HTTP answer that is read as it arrives. For endless streams and for answers that are too long
// to hold in memory.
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

    /// Empty before opened(), and if the answer lacks this header.
    [[nodiscard]] QByteArray header(const QByteArray &name) const
    {
        return m_reply->rawHeader(name);
    }

Q_SIGNALS:
    /// The headers of a 2xx answer have arrived, with the type that the request accepts.
    void opened();
    void received(const QByteArray &bytes);
    /// The answer is complete.
    void ended();
    /// The result of errorIn(). Unreachable if the connection broke or the `silence` limit
    /// passed.
    void failed(const sb::client::ApiError &error);

private:
    void read();
    void finish();
    void fallSilent();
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
