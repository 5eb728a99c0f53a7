// Queries for the `api_tokens` table, which stores the hashes of programs' credentials. Lookups and
// lists exclude the tokens that were issued through a trust.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/user.h"

#include <optional>

#include <QByteArray>
#include <QUuid>

namespace sb::storage {

namespace api_tokens {

/// Inserts a token that expires `seconds` from now. `hash` is the SHA-256 of the token's text.
void insert(Transaction &tx, const api::ApiToken &token, const QByteArray &hash, qint64 seconds);
/// Returns nullopt for an unknown or revoked token.
[[nodiscard]] std::optional<api::ApiToken> find(Transaction &tx, const QUuid &id);
/// Lists the user's tokens, oldest first. Includes expired tokens but no revoked ones.
[[nodiscard]] domain::Page<api::ApiToken> listOf(Transaction &tx, const QUuid &userId,
                                                 const domain::PageRequest &page);
/// Returns false if the token was already revoked.
[[nodiscard]] bool revoke(Transaction &tx, const QUuid &id);
/// Revokes all of the user's live tokens, and returns how many there were.
int revokeAllOf(Transaction &tx, const QUuid &userId);
/// Records that the token was used. Skips the write if the previous one was less than a minute ago,
/// or if another transaction is doing it right now.
void rememberUse(Transaction &tx, const QUuid &id);

} // namespace api_tokens

} // namespace sb::storage
