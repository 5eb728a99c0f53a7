// Queries for the `scim_tokens` table, which stores the hashes of identity providers' credentials.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/scim_token.h"

#include <optional>

#include <QByteArray>
#include <QUuid>

namespace sb::storage {

struct UsedScimToken
{
    api::ScimToken token = {};
    /// True if this use should be recorded, because the last recorded one is at least a minute old.
    bool useIsDue = false;
};

namespace scim_tokens {

/// `hash` is the SHA-256 of the token's text.
void insert(Transaction &tx, const api::ScimToken &token, const QByteArray &hash);
/// Each of these returns nullopt for an unknown or revoked token.
[[nodiscard]] std::optional<api::ScimToken> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<UsedScimToken> findByHash(Transaction &tx, const QByteArray &hash);
/// Lists the live tokens, oldest first.
[[nodiscard]] domain::Page<api::ScimToken> list(Transaction &tx, const domain::PageRequest &page);
/// Returns whether any token is live.
[[nodiscard]] bool hasAny(Transaction &tx);
/// Returns false if the token was already revoked.
[[nodiscard]] bool revoke(Transaction &tx, const QUuid &id);
void rememberUse(Transaction &tx, const QUuid &id);

/// Returns the names of the valid tokens that this actor has created.
[[nodiscard]] QStringList namesBy(Transaction &tx, const QString &actor);

} // namespace scim_tokens

} // namespace sb::storage
