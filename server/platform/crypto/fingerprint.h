// Keyed fingerprints (HMAC-SHA-256) of data that the server must recognize but not store, such as
// the email addresses in login counters, issued data keys, and the bodies of idempotent calls.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QByteArray>

namespace sb::crypto {

/// Never change these numbers: they are part of stored fingerprints.
enum class FingerprintUse {
    LoginSubject = 0,
    DataKey = 1,
    IdempotentBody = 2,
    FailedAttempt = 3,
    /// Fingerprint of an empty string, which identifies the fingerprint key.
    KeyItself = 4,
    SigningSecret = 5,
    /// The secrets for one login with the identity provider, derived from that login's `state`.
    ProviderNonce = 6,
    ProviderVerifier = 7,
    RecoveryCode = 8,
    SecurityKeyChallenge = 9,
    /// Key that encrypts the refresh tokens of a user.
    RefreshTokenKey = 10,
    /// Key that encrypts the invitation link in the email to one address.
    InvitationLinkKey = 11,
    /// Key that encrypts the result of the value checks for one value.
    CheckResultKey = 12,
    /// Key that encrypts the values that an agent sends under one claim.
    ClaimDataKey = 13,
    /// Key that encrypts the plain values of one version of a secret.
    PlainValuesKey = 14,
    /// Key that encrypts the plain copy of one new value.
    NewPlainValueKey = 15,
    /// The plain values that a confirmation shows.
    ShownValues = 16,
};

/// Returns 32 bytes. The same bytes have a different fingerprint for each use.
[[nodiscard]] QByteArray fingerprint(const core::SecretBytes &key, FingerprintUse use,
                                     QByteArrayView bytes);

} // namespace sb::crypto
