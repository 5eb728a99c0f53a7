// Table sessions: one row per login. Its id is the `jti` claim of the login token.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/user_session.h"

#include <optional>

#include <QUuid>

namespace sb::storage {

class SessionRepository
{
public:
    /// Also stores where the session begins, from the call that the transaction serves.
    void insert(Transaction &tx, const QUuid &id, const QUuid &userId,
                core::Timestamp expiresAt) const;
    /// Lists the live sessions of the user, oldest first.
    [[nodiscard]] domain::Page<api::UserSession> listOf(Transaction &tx, const QUuid &userId,
                                                        const domain::PageRequest &page) const;
    /// Records that the user has proven their identity, now or at `provenAt`. Returns false if the
    /// session has ended.
    [[nodiscard]] bool renewProof(Transaction &tx, const QUuid &id,
                                  const std::optional<core::Timestamp> &provenAt) const;
    /// Returns false if the session had already ended.
    [[nodiscard]] bool revoke(Transaction &tx, const QUuid &id) const;
    /// Ends a live session of the user and returns it. Returns nullopt if there is none.
    [[nodiscard]] std::optional<api::UserSession> revokeOf(Transaction &tx, const QUuid &userId,
                                                           const QUuid &id) const;
    /// Ends all live sessions of the user but `except`, and returns their number.
    int revokeAllOf(Transaction &tx, const QUuid &userId,
                    const std::optional<QUuid> &except = {}) const;
    /// The same, but a login that is on its way still opens its session.
    int revokeOpenOf(Transaction &tx, const QUuid &userId,
                     const std::optional<QUuid> &except = {}) const;
    /// Ends the live sessions that belong to a session of the identity provider, and those of
    /// `userId` whose session there is unknown. Returns the user of each.
    [[nodiscard]] std::vector<QUuid> revokeOfProvider(Transaction &tx,
                                                      const QString &providerSession,
                                                      const std::optional<QUuid> &userId) const;
    /// Records that the session is used.
    void rememberUse(Transaction &tx, const QUuid &id) const;
};

} // namespace sb::storage
