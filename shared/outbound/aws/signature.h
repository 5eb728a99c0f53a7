// AWS Signature Version 4, which authenticates requests to AWS services. libcurl can sign requests
// too (CURLOPT_AWS_SIGV4), but it frees its copies of the secret key without wiping them.
#pragma once

#include "shared/core/secret_bytes.h"

#include <utility>
#include <vector>

#include <QByteArray>
#include <QDateTime>
#include <QString>
#include <QUrl>

namespace sb::aws {

struct Credentials
{
    QByteArray accessKeyId = {};
    core::SecretBytes secretAccessKey = {};
    /// Empty for permanent keys.
    QByteArray sessionToken = {};
    /// Null for permanent keys.
    QDateTime expiresAt = {};

    [[nodiscard]] Credentials clone() const
    {
        return {accessKeyId, secretAccessKey.clone(), sessionToken, expiresAt};
    }
};

struct Request
{
    QByteArray method = {};
    /// Includes the port only if it is not the default of the scheme.
    QByteArray host = {};
    /// Percent-encoded, starting with `/`.
    QByteArray path = {};
    /// Percent-encoded names and values, in any order.
    std::vector<std::pair<QByteArray, QByteArray>> query = {};
    /// Headers to sign in addition to `host` and `x-amz-date`.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    QByteArray body = {};
};

/// Returns the Host header for the URL. It includes the port only if that isn't the scheme's
/// default.
[[nodiscard]] QByteArray hostOf(const QUrl &url);

/// Returns `https://SERVICE.REGION.amazonaws.com/`, with the domain `amazonaws.com.cn` in China and
/// `amazonaws.eu` in the European Sovereign Cloud. Isolated regions use other domains, so their
/// endpoint must be configured.
[[nodiscard]] QUrl endpointOf(const QString &service, const QString &region);

struct Scope
{
    QByteArray region = {};
    QByteArray service = {};
};

/// Returns the canonical request, the text that is hashed. Tests compare it with AWS's published
/// examples.
[[nodiscard]] QByteArray canonicalRequest(const Request &request, const Credentials &credentials,
                                          const QDateTime &now);

/// Returns the headers to add to the request: `X-Amz-Date`, `Authorization` and, for temporary
/// credentials, `X-Amz-Security-Token`.
[[nodiscard]] std::vector<std::pair<QByteArray, QByteArray>>
signatureOf(const Request &request, const Credentials &credentials, const Scope &scope,
            const QDateTime &now);

} // namespace sb::aws
