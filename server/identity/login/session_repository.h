// Queries for the `sessions` table, which has one row per login. A row's ID is the `jti` claim of
// the login token.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/user_session.h"

#include <optional>

#include <QUuid>

namespace sb::storage {

namespace sessions {

/// Inserts a session. Its login method, address and client program are taken from the transaction's
/// call.
void insert(Transaction &tx, const QUuid &id, const QUuid &userId, core::Timestamp expiresAt);
/// Lists the live sessions of the user, oldest first.
[[nodiscard]] domain::Page<api::UserSession> listOf(Transaction &tx, const QUuid &userId,
                                                    const domain::PageRequest &page);
/// Records that the user has proven their identity, now or at `provenAt`. Returns false if the
/// session has ended.
[[nodiscard]] bool renewProof(Transaction &tx, const QUuid &id,
                              const std::optional<core::Timestamp> &provenAt);
/// Returns false if the session had already ended.
[[nodiscard]] bool revoke(Transaction &tx, const QUuid &id);
/// Ends a live session of the user and returns it. Returns nullopt if there is none.
[[nodiscard]] std::optional<api::UserSession> revokeOf(Transaction &tx, const QUuid &userId,
                                                       const QUuid &id);
/// Ends all of the user's live sessions other than `except`, cancels any logins in progress, and
/// returns the number of sessions ended.
int revokeAllOf(Transaction &tx, const QUuid &userId, const std::optional<QUuid> &except = {});
/// Like `revokeAllOf`, but a login that is in progress can still open its session.
int revokeOpenOf(Transaction &tx, const QUuid &userId, const std::optional<QUuid> &except = {});
/// Ends the live sessions that belong to `providerSession` at the identity provider, as well as any
/// provider logins of `userId` whose provider session is unknown. Returns the user of each ended
/// session.
[[nodiscard]] std::vector<QUuid> revokeOfProvider(Transaction &tx, const QString &providerSession,
                                                  const std::optional<QUuid> &userId);
/// Records that the session is used.
void rememberUse(Transaction &tx, const QUuid &id);

} // namespace sessions

} // namespace sb::storage
