// Queries for the `user_trusts` table. A trust's logins are rows in `api_tokens`, and are deleted
// along with it.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/trust.h"

#include <optional>

namespace sb::storage {

namespace trusts {

/// Stores and returns the trust. Returns nullopt if the account already has one with that name.
[[nodiscard]] std::optional<api::Trust> insert(Transaction &tx, const api::Trust &trust);
/// Oldest first.
[[nodiscard]] domain::Page<api::Trust> listOf(Transaction &tx, const QUuid &userId,
                                              const domain::PageRequest &page);
/// Returns the trust that was deleted, or nullopt if the account has none with this ID.
[[nodiscard]] std::optional<api::Trust> remove(Transaction &tx, const QUuid &userId,
                                               const QUuid &id);
/// Deletes all of the user's trusts, and returns how many there were.
int removeAllOf(Transaction &tx, const QUuid &userId);

struct Login
{
    QUuid id = {};
    QUuid trustId = {};
    /// SHA-256 of its token.
    QByteArray hash = {};
    QJsonObject run = {};
    qint64 seconds = 0;
};

/// Stores a login and returns its expiry time, or nullopt if the trust has been deleted. Also
/// deletes the trust's expired logins.
[[nodiscard]] std::optional<core::Timestamp> insertLogin(Transaction &tx, const Login &login);

} // namespace trusts

} // namespace sb::storage
