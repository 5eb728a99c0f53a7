// Table signing_secrets: fingerprints of the secrets with which the servers of a database sign
// login tokens.
#pragma once

#include "server/platform/database/transaction.h"

#include <QByteArray>

namespace sb::storage {

/// Fingerprints of a server's secret and of the previous one. The latter is empty without a
/// rotation.
struct SigningSecrets
{
    QByteArray current = {};
    QByteArray previous = {};
};

namespace signing_secrets {

/// Records that a server signs with `fingerprint` now. `isStart` marks the first call after its
/// start.
void use(Transaction &tx, const QByteArray &fingerprint, bool isStart);
/// Returns whether a running server signs with a secret other than these two. Its last record
/// must be at most 90 seconds old and later than the latest start of a server with `current`.
[[nodiscard]] bool isAnotherInUse(Transaction &tx, const SigningSecrets &known);

} // namespace signing_secrets

} // namespace sb::storage
