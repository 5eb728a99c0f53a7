// Typed client for the second factor of a login with a password.
#pragma once

#include "shared/api/second_factor.h"
#include "shared/api/user.h"
#include "shared/client/typed_response.h"

namespace sb::client {

/// The key for an authenticator app.
struct NewSecondFactor
{
    /// The key in base32, for typing in manually.
    core::SecretBytes secret = {};
    /// The URL to show as a QR code (shared/qr/qr_code.h).
    core::SecretBytes url = {};
};

using RecoveryCodes = std::vector<core::SecretBytes>;

class SecondFactorApi
{
public:
    /// `broker` must outlive this object.
    explicit SecondFactorApi(const BrokerClient &broker);

    const Method<api::SecondFactor> get;
    /// Creates a key for the user, given their password. The key has no effect until `confirm` is
    /// called.
    const Method<NewSecondFactor, core::SecretBytes> begin;
    /// Enables the second factor, given the first code from the app.
    const Method<RecoveryCodes, core::SecretBytes> confirm;
    /// The arguments are the password and a code.
    const Method<void, core::SecretBytes, core::SecretBytes> disable;
    /// Takes the password and a code. Returns a single-use URL where the user can add a security
    /// key in a browser.
    const Method<core::SecretBytes, core::SecretBytes, core::SecretBytes> addKey;
    /// Removes the second factor of another user.
    const Method<void, QUuid> reset;
};

} // namespace sb::client
