// One HTTP call, from the sent request to its callback. If the context is destroyed first, the
// callback does not run.
#pragma once

#include "shared/client/api_error.h"
#include "shared/client/http_message.h"

#include <functional>
#include <optional>

#include <QNetworkReply>
#include <QObject>
#include <QTimer>

namespace sb::client {

/// The name of a reply property that holds the server's certificate in DER form, if it was
/// untrusted.
inline constexpr char refusedCertificateProperty[] = "sb_refused_certificate";

/// The name of a reply property that holds the result of certificateFault() for that certificate.
inline constexpr char certificateFaultProperty[] = "sb_certificate_fault";

/// The name of a reply property that holds the destination to show in messages. It's set for
/// tunneled replies, whose URL contains only an address.
inline constexpr char destinationProperty[] = "sb_place";

/// Returns scheme, host and port.
[[nodiscard]] QString originOf(const QUrl &url);

/// Returns ` through the proxy HOST:PORT` if the system chose a proxy for the reply, or an empty
/// string.
[[nodiscard]] QString systemProxyText(const QNetworkReply &reply);

/// Returns an error if the reply failed because of its certificate.
[[nodiscard]] std::optional<ApiError> certificateErrorOf(const QNetworkReply &reply);

using HttpCallback = std::function<void(ApiResult<HttpResponse>)>;

/// Deletes itself when the call is over. Lives in the thread of its client.
class HttpCall : public QObject
{
    Q_OBJECT

public:
    /// Takes ownership of the reply, and applies the limits in `sent`. The callback runs in this
    /// thread, at most once, and never after `context` is destroyed.
    HttpCall(QNetworkReply *reply, const HttpRequest &sent, QObject *context,
             HttpCallback callback);
    ~HttpCall() override;

    /// Ends the call with Kind::Cancelled. The callback runs from the event loop.
    void giveUp();

private:
    void checkSize();
    void expire();
    void finish();
    void abandon();
    void end(ApiResult<HttpResponse> response);
    [[nodiscard]] HttpResponse response();
    [[nodiscard]] ApiError failure() const;

    QNetworkReply *m_reply;
    QObject *m_context;
    HttpCallback m_callback;
    QTimer m_deadline;
    QByteArray m_method;
    qint64 m_maxResponseSize;
    bool m_isTooLong = false;
    bool m_isLate = false;
    bool m_isSent = false;
};

} // namespace sb::client
