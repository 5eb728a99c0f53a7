// Signed calls to AWS services with the JSON protocol, such as KMS and Secrets Manager.
#pragma once

#include "shared/outbound/aws/credential_source.h"

#include <functional>

namespace sb::aws {

struct Service
{
    /// Name in host names and signatures: `kms`.
    QString name = {};
    /// Prefix of the operation in the header X-Amz-Target: `TrentService`.
    QByteArray target = {};
};

struct Call
{
    QByteArray operation = {};
    QByteArray body = {};
    /// Empty: the configured region.
    QString region = {};
    /// Limit for everything, including the search for credentials.
    std::chrono::milliseconds timeout{10'000};
    qint64 maxResponseSize = 64 * 1024;
    std::stop_token stop = {};
    /// Uses a new connection, because libcurl sends a call again if a kept one has died.
    bool mustNotRepeat = false;
};

/// Blocks the caller. Thread-safe.
class JsonClient
{
public:
    using Now = std::function<QDateTime()>;

    /// Makes no call. Tests provide `now`.
    JsonClient(
        Service service, Settings settings,
        Now now = [] { return QDateTime::currentDateTimeUtc(); });

    /// Returns answers of every status, and 429 if AWS limits the rate. Returns Unavailable if
    /// there are no credentials or no answer. If AWS rejects the credentials and their source has
    /// different ones, the call is repeated once with these.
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
