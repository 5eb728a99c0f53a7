// Erases the copies of a user's name and email address outside the `users` table.
#pragma once

#include "server/platform/database/transaction.h"

#include <QUuid>

namespace sb::storage {

namespace name_erasure {

/// Overwrites the copies in the SCIM record, the invitation, API token names, and requests that
/// asked the user for a value. Keeps the identity provider's IDs, which distinguish a returning
/// user from someone else with the same name.
void overwriteCopies(Transaction &tx, const QUuid &userId, const QString &placeholderEmail);

} // namespace name_erasure

} // namespace sb::storage
