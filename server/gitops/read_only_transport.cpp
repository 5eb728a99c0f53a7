#include "server/gitops/read_only_transport.h"

namespace sb::gitops {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Enough for several thousand applications in a list, or resources in a tree.
constexpr qint64 maxResponseSize = 8 * 1024 * 1024;
constexpr qsizetype maxReasonLength = 300;

/// Converts an HTTP status to an error. The body of an error response is never shown.
core::Failure refusal(int status)
{
    if (status == 401)
        return failure(
            ErrorCode::Unavailable,
            u"Argo CD rejected the token (401). Add the Argo CD server again with a valid token."_s);
    if (status == 403)
        return failure(ErrorCode::Forbidden, u"This application does not exist in Argo CD, or the "
                                             u"token does not have access to it (403)."_s);
    if (status == 404)
        return failure(ErrorCode::NotFound, u"This application does not exist in Argo CD (404)."_s);
    if (status >= 300 && status < 400)
        return failure(ErrorCode::Unavailable,
                       u"Argo CD returned a redirect (%1), but redirects are not followed. Use the "
                       u"final URL."_s.arg(status));
    return failure(ErrorCode::Unavailable, u"Argo CD returned status %1."_s.arg(status));
}

/// Converts a connection error to one line of limited length for users.
core::Failure connectionFault(const core::Error &error)
{
    if (error.code == ErrorCode::PayloadTooLarge)
        return failure(ErrorCode::PayloadTooLarge, u"The response from Argo CD is too large."_s);
    QString reason = error.message.left(maxReasonLength);
    for (QChar &character : reason) {
        if (character.category() == QChar::Other_Control)
            character = u' ';
    }
    return failure(ErrorCode::Unavailable, reason);
}

} // namespace

Result<QByteArray> ReadOnlyTransport::get(const ArgocdAccess &access,
                                          const QByteArray &pathAndQuery,
                                          const std::stop_token &stop) const
{
    QByteArray authorization("Bearer ");
    authorization.append(access.token.view().data(), static_cast<qsizetype>(access.token.size()));
    outbound::HttpsRequest request{
        .url = QUrl::fromEncoded(access.baseUrl.toUtf8() + pathAndQuery, QUrl::StrictMode),
        .headers = {{"Authorization", authorization}, {"Accept", "application/json"}},
        .caPem = access.caPem,
        .tlsServerName = access.tlsServerName,
        .timeout = m_timeout,
        .maxResponseSize = maxResponseSize,
        .stop = stop};
    auto response = m_https.get(request);
    request.headers.clear();
    core::wipe(authorization);
    if (!response)
        return connectionFault(response.error());
    if (response->status != 200)
        return refusal(response->status);
    return std::move(response->body);
}

} // namespace sb::gitops
