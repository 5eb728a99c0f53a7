// The copies of a user's name and address outside the users table.
#pragma once

#include "server/platform/database/transaction.h"

#include <QUuid>

namespace sb::storage {

namespace name_erasure {

/// Overwrites them in SCIM's record, the invitation, API token names and requests that asked the
/// user for a value. Keeps the identity provider's IDs, which tell a returning user from a
/// namesake.
void overwriteCopies(Transaction &tx, const QUuid &userId, const QString &placeholderEmail);

} // namespace name_erasure

} // namespace sb::storage
