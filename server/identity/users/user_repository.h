// Queries for the `users` table.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/user.h"

#include <optional>

#include <QString>
#include <QUuid>

namespace sb::storage {

/// A user and their password hash. The hash is empty for service accounts.
struct UserWithPassword
{
    api::User user = {};
    QString passwordHash = {};
};

namespace users {

/// Returns false if the email address is taken. Stores an empty hash as NULL.
[[nodiscard]] bool insert(Transaction &tx, const api::User &user, const QString &passwordHash);
[[nodiscard]] std::optional<UserWithPassword> findByEmail(Transaction &tx, const QString &email);
[[nodiscard]] std::optional<UserWithPassword> find(Transaction &tx, const QUuid &id);
/// Locks the row until the transaction ends.
[[nodiscard]] std::optional<UserWithPassword> findForUpdate(Transaction &tx, const QUuid &id);
/// Prevents changes of the user until the transaction ends. Waits for a change in progress.
void holdUnchanged(Transaction &tx, const QUuid &id);
/// Oldest first.
[[nodiscard]] domain::Page<api::User> list(Transaction &tx, const domain::PageRequest &page);
void setEnabled(Transaction &tx, const QUuid &id, bool enabled);
/// Stores the email address and the display name. Throws a unique violation if another user has the
/// address.
void setDetails(Transaction &tx, const api::User &user);
void setPassword(Transaction &tx, const QUuid &id, const QString &passwordHash, bool mustChange);
void rememberLogin(Transaction &tx, const QUuid &id);
[[nodiscard]] bool isEmpty(Transaction &tx);

} // namespace users

} // namespace sb::storage
