#pragma once

#include "shared/core/secret_bytes.h"

#include <chrono>

#include <QByteArray>
#include <QString>

namespace sb::oidc {

/// The settings for using this program as a client of the identity provider.
struct ClientSettings
{
    /// Must exactly match the issuer in the provider's tokens, including any trailing slash. If
    /// empty, no provider is used.
    QString issuer = {};
    QString clientId = {};
    core::SecretBytes clientSecret = {};
    /// PEM certificates that replace the system's root certificates.
    QByteArray caPem = {};
    /// Limit for one call.
    std::chrono::milliseconds timeout{5'000};

    [[nodiscard]] ClientSettings clone() const
    {
        return {issuer, clientId, clientSecret.clone(), caPem, timeout};
    }
};

} // namespace sb::oidc
