// Queries for the `scim_users` table, which stores what an identity provider reports about users
// through SCIM.
#pragma once

#include "server/identity/scim/scim_user.h"
#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// A SCIM user and the account that is kept in sync with it.
struct ProvisionedUser
{
    domain::ScimUser scim = {};
    QUuid userId = {};
    /// The account is disabled because of SCIM.
    bool hasDisabled = false;
    bool isDeleted = false;
};

/// One page of a list, using SCIM's offset-based pagination.
struct ScimSlice
{
    /// Number of results to skip.
    qint64 offset = 0;
    int limit = 0;
};

template <typename T> struct ScimList
{
    qint64 total = 0;
    std::vector<T> items = {};
};

/// All writers hold the LastAdmin lock, so that the checks and changes of concurrent calls don't
/// interleave.
namespace scim_users {

/// Stores a new user, or changes the stored one with the same ID.
void save(Transaction &tx, const ProvisionedUser &user);
// Each of these also finds deleted users.
[[nodiscard]] std::optional<ProvisionedUser> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<ProvisionedUser> findByAccount(Transaction &tx, const QUuid &userId);
[[nodiscard]] std::optional<ProvisionedUser> findByExternalId(Transaction &tx,
                                                              const QString &externalId);
/// Returns whether another active user has the same userName, ignoring case.
[[nodiscard]] bool isNameTaken(Transaction &tx, const domain::ScimUser &user);
/// Lists the matching users, oldest first, excluding deleted ones. Returns nullopt if the filter's
/// attribute isn't supported.
[[nodiscard]] std::optional<ScimList<domain::ScimUser>>
list(Transaction &tx, const std::optional<domain::ScimFilter> &filter, const ScimSlice &slice);

/// Returns whether SCIM manages any user.
[[nodiscard]] bool isUsed(Transaction &tx);
/// Records whether the account was disabled by SCIM, in which case SCIM may also re-enable it.
/// Returns false if nothing changed.
bool setDisabling(Transaction &tx, const QUuid &userId, bool hasDisabled);

} // namespace scim_users

} // namespace sb::storage
