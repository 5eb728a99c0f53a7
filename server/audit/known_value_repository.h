// What the report of known values reads, and the table unchanged_keys. Only that report may read
// the table: it would tell a requester that a guess was right.
#pragma once

#include "server/audit/known_value_rules.h"
#include "server/platform/database/transaction.h"

#include <span>

namespace sb::storage {

/// Without a member, all disabled users.
struct ExposedUserFilter
{
    std::optional<QUuid> userId = {};
    /// As domain::normalisedEmail returns it.
    std::optional<QString> email = {};

    [[nodiscard]] bool namesUser() const { return userId || email; }
};

struct ExposedUsers
{
    std::set<QUuid> ids = {};
    std::map<QUuid, QString> emails = {};
    /// None of them has acted before this time.
    core::Timestamp since = {};
};

namespace known_values {

void addUnchangedKeys(Transaction &tx, const QUuid &requestId, const QStringList &keys);

[[nodiscard]] ExposedUsers findExposedUsers(Transaction &tx, const ExposedUserFilter &filter);

/// Lists the secrets of the requests in which the users have a part, by path and ID, and without
/// those requests. `from` has the path and the ID of the first.
[[nodiscard]] std::vector<domain::SecretPast> listSecrets(Transaction &tx,
                                                          const ExposedUsers &exposedUsers,
                                                          const std::optional<QStringList> &from);

/// Returns the secrets with their changes, and with the reads that the users have revealed.
[[nodiscard]] std::vector<domain::SecretPast>
withRequests(Transaction &tx, const ExposedUsers &exposedUsers,
             std::span<const domain::SecretPast> secrets);

} // namespace known_values

} // namespace sb::storage
