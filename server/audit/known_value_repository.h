// Queries for the known-values report, and for the `unchanged_keys` table. Only that report may
// read the table, because it would reveal to a requester that they guessed a value correctly.
#pragma once

#include "server/audit/known_value_rules.h"
#include "server/platform/database/transaction.h"

#include <span>

namespace sb::storage {

/// Selects the users to report on. If neither member is set, selects all disabled users.
struct ExposedUserFilter
{
    std::optional<QUuid> userId = {};
    /// Normalized with domain::normalisedEmail.
    std::optional<QString> email = {};

    [[nodiscard]] bool namesUser() const { return userId || email; }
};

struct ExposedUsers
{
    std::set<QUuid> ids = {};
    std::map<QUuid, QString> emails = {};
    /// When the oldest of these accounts was created. None of the users can have acted before then.
    core::Timestamp since = {};
};

namespace known_values {

void addUnchangedKeys(Transaction &tx, const QUuid &requestId, const QStringList &keys);

[[nodiscard]] ExposedUsers findExposedUsers(Transaction &tx, const ExposedUserFilter &filter);

/// Lists the secrets of all requests that the users took part in, sorted by path and ID. The
/// requests themselves aren't loaded. `from` contains the path and ID of the first secret to
/// return.
[[nodiscard]] std::vector<domain::SecretPast> listSecrets(Transaction &tx,
                                                          const ExposedUsers &exposedUsers,
                                                          const std::optional<QStringList> &from);

/// Returns copies of `secrets` with their requests filled in: the changes, and the reads that the
/// users revealed.
[[nodiscard]] std::vector<domain::SecretPast>
withRequests(Transaction &tx, const ExposedUsers &exposedUsers,
             std::span<const domain::SecretPast> secrets);

} // namespace known_values

} // namespace sb::storage
