// Table user_trusts. The logins of a trust are rows of api_tokens, which are deleted with it.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/trust.h"

#include <optional>

namespace sb::storage {

namespace trusts {

/// Returns the stored trust, or nullopt if its account has one with that name.
[[nodiscard]] std::optional<api::Trust> insert(Transaction &tx, const api::Trust &trust);
/// Oldest first.
[[nodiscard]] domain::Page<api::Trust> listOf(Transaction &tx, const QUuid &userId,
                                              const domain::PageRequest &page);
/// Returns the trust that was deleted, or nullopt if the account has none with this ID.
[[nodiscard]] std::optional<api::Trust> remove(Transaction &tx, const QUuid &userId,
                                               const QUuid &id);
/// Returns their number.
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

/// Returns when the login expires, or nullopt if the trust is gone. Forgets expired logins of the
/// trust.
[[nodiscard]] std::optional<core::Timestamp> insertLogin(Transaction &tx, const Login &login);

} // namespace trusts

} // namespace sb::storage
