// The Idempotency-Key header of one user action.
#pragma once

#include "shared/client/broker_client.h"

namespace sb::client {

/// Every attempt at one action sends the same key, so a retry after a lost response isn't executed
/// twice. The server doesn't record rejected attempts, so the key stays usable after a rejection.
class IdempotencyKey
{
public:
    [[nodiscard]] const QString &text() const { return m_text; }

    /// Call this after a failed attempt. If the error shows that an earlier attempt with this key
    /// already succeeded, the key is replaced: the user has seen that error, so their next attempt
    /// is a new action.
    void follow(const ApiError &error)
    {
        if (error.error.code == core::ErrorCode::IdempotencyMismatch ||
            error.error.code == core::ErrorCode::AlreadyDone)
            m_text = makeIdempotencyKey();
    }

private:
    QString m_text = makeIdempotencyKey();
};

} // namespace sb::client
