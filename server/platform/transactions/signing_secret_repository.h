// Table signing_secrets: fingerprints of the secrets that a database's servers use to sign login
// tokens.
#pragma once

#include "server/platform/database/transaction.h"

#include <QByteArray>

namespace sb::storage {

/// Fingerprints of a server's current and previous secrets. Unless the secret is being rotated,
/// `previous` is the fingerprint of an empty secret.
struct SigningSecrets
{
    QByteArray current = {};
    QByteArray previous = {};
};

namespace signing_secrets {

/// Records that a server is currently signing with `fingerprint`. `isStart` is true for the first
/// call after the server starts.
void use(Transaction &tx, const QByteArray &fingerprint, bool isStart);
/// Returns whether a running server signs with a secret other than these two. A secret counts only
/// if it was last recorded within the past 90 seconds, and after the most recent start of a server
/// that uses `current`.
[[nodiscard]] bool isAnotherInUse(Transaction &tx, const SigningSecrets &known);

} // namespace signing_secrets

} // namespace sb::storage
