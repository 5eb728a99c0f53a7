// Table refresh_tokens: one row for each session whose identity provider has given a refresh token.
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

/// The token is due at once.
void insert(Transaction &tx, const QUuid &sessionId, const QByteArray &sealed);
/// Returns the token that has been due for the longest time, which is due again after `pause`.
/// Forgets due tokens of ended sessions.
[[nodiscard]] std::optional<RefreshToken> takeDue(Transaction &tx, std::chrono::seconds pause);
/// Returns false if the token is no longer that of the session.
[[nodiscard]] bool replace(Transaction &tx, const RefreshToken &token, const QByteArray &sealed);
/// Returns false if the token is no longer that of the session.
[[nodiscard]] bool remove(Transaction &tx, const RefreshToken &token);

} // namespace refresh_tokens

} // namespace sb::storage
