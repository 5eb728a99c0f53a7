// Signed calls to AWS services with the JSON protocol, such as KMS and Secrets Manager.
#pragma once

#include "shared/outbound/aws/credential_source.h"

#include <functional>

namespace sb::aws {

struct Service
{
    /// The service's name in host names and signatures, such as `kms`.
    QString name = {};
    /// The operation's prefix in the X-Amz-Target header, such as `TrentService`.
    QByteArray target = {};
};

struct Call
{
    QByteArray operation = {};
    QByteArray body = {};
    /// If empty, the configured region is used.
    QString region = {};
    /// Limit for everything, including the search for credentials.
    std::chrono::milliseconds timeout{10'000};
    qint64 maxResponseSize = 64 * 1024;
    std::stop_token stop = {};
    /// Forces a new connection, because libcurl resends a call if a reused connection turns out to
    /// be dead.
    bool mustNotRepeat = false;
};

/// Blocks the caller. Thread-safe.
class JsonClient
{
public:
    using Now = std::function<QDateTime()>;

    /// Doesn't contact AWS. `now` is for tests.
    JsonClient(
        Service service, Settings settings,
        Now now = [] { return QDateTime::currentDateTimeUtc(); });

    /// Returns the response for any status, with throttling mapped to 429. Fails with Unavailable
    /// if there are no credentials or there is no response. If AWS rejects the credentials and
    /// their source has different ones, the call is retried once with those.
    [[nodiscard]] core::Result<outbound::HttpsResponse> send(const Call &call);

private:
    using Clock = CredentialSource::Clock;

    [[nodiscard]] core::Result<outbound::HttpsResponse>
    sendOnce(const Call &call, const Credentials &credentials, Clock::time_point until) const;

    Service m_service;
    Settings m_settings;
    outbound::HttpsClient m_client;
    CredentialSource m_credentials;
    Now m_now;
};

/// Returns AWS's error type, such as `InvalidCiphertextException`, or the status.
[[nodiscard]] QString errorTextOf(const outbound::HttpsResponse &response);

} // namespace sb::aws
