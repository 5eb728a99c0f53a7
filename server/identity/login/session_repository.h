// Table sessions: one row per login. Its id is the `jti` claim of the login token.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/user_session.h"

#include <optional>

#include <QUuid>

namespace sb::storage {

namespace sessions {

/// Also stores where the session begins, from the call that the transaction serves.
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
/// Ends all live sessions of the user but `except`, and returns their number.
int revokeAllOf(Transaction &tx, const QUuid &userId, const std::optional<QUuid> &except = {});
/// The same, but a login that is on its way still opens its session.
int revokeOpenOf(Transaction &tx, const QUuid &userId, const std::optional<QUuid> &except = {});
/// Ends the live sessions that belong to a session of the identity provider, and those of
/// `userId` whose session there is unknown. Returns the user of each.
[[nodiscard]] std::vector<QUuid> revokeOfProvider(Transaction &tx, const QString &providerSession,
                                                  const std::optional<QUuid> &userId);
/// Records that the session is used.
void rememberUse(Transaction &tx, const QUuid &id);

} // namespace sessions

} // namespace sb::storage
