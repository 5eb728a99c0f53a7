// Interprets error responses from Vault and OpenBao. Their messages may quote other people's paths,
// policies and values, so we classify them here and never pass them on.
#pragma once

#include <QByteArrayView>
#include <QString>

namespace sb::vault {

enum class Refusal {
    /// Temporary: rate limit, no leader, or an internal error.
    Away,
    /// Sealed until an operator unseals it.
    Sealed,
    /// A mount is being upgraded to KV version 2, which takes seconds to minutes.
    Upgrading,
    /// The value is larger than the storage or the listener accepts.
    TooLarge,
    /// One body has more keys than the listener accepts.
    TooManyKeys,
    /// Status 403: a policy denies the call, or the token is invalid.
    Denied,
    /// Permanent: the same call will fail again.
    Final,
};

[[nodiscard]] Refusal refusalOf(int status, QByteArrayView body);

/// Returns the cause for users and, where there is one, the next step.
[[nodiscard]] QString wordsFor(Refusal refusal, int status);

} // namespace sb::vault
