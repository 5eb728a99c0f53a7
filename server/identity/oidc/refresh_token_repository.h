// Queries for the `refresh_tokens` table, which has one row for each session that got a refresh
// token from the identity provider.
#pragma once

#include "server/platform/database/transaction.h"

#include <chrono>
#include <optional>

#include <QByteArray>
#include <QUuid>

namespace sb::storage {

struct RefreshToken
{
    QUuid sessionId = {};
    QUuid userId = {};
    QByteArray sealed = {};
};

namespace refresh_tokens {

/// Stores a token, which is immediately due for renewal.
void insert(Transaction &tx, const QUuid &sessionId, const QByteArray &sealed);
/// Returns the token that has been due the longest, and reschedules it for `pause` from now. Also
/// deletes the due tokens of sessions that have ended.
[[nodiscard]] std::optional<RefreshToken> takeDue(Transaction &tx, std::chrono::seconds pause);
/// Returns false if `token` is no longer the session's current token.
[[nodiscard]] bool replace(Transaction &tx, const RefreshToken &token, const QByteArray &sealed);
/// Returns false if `token` is no longer the session's current token.
[[nodiscard]] bool remove(Transaction &tx, const RefreshToken &token);

} // namespace refresh_tokens

} // namespace sb::storage
