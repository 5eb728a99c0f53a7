// Table scim_users: what an identity provider says about users over SCIM.
#pragma once

#include "server/identity/scim/scim_user.h"
#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// A user of SCIM and the account that follows.
struct ProvisionedUser
{
    domain::ScimUser scim = {};
    QUuid userId = {};
    /// The account is disabled because of SCIM.
    bool hasDisabled = false;
    bool isDeleted = false;
};

/// A part of a list, as SCIM counts it.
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

/// All writers hold the lock of LastAdmin, so that checks and changes of several calls do not mix.
namespace scim_users {

/// Stores a new user, or changes the stored one with the same ID.
void save(Transaction &tx, const ProvisionedUser &user);
// Each of these also finds deleted users.
[[nodiscard]] std::optional<ProvisionedUser> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<ProvisionedUser> findByAccount(Transaction &tx, const QUuid &userId);
[[nodiscard]] std::optional<ProvisionedUser> findByExternalId(Transaction &tx,
                                                              const QString &externalId);
/// Returns whether another active user has the name, in any letter case.
[[nodiscard]] bool isNameTaken(Transaction &tx, const domain::ScimUser &user);
/// Returns nullopt for an attribute that no filter can use. Leaves out deleted users. Oldest
/// first.
[[nodiscard]] std::optional<ScimList<domain::ScimUser>>
list(Transaction &tx, const std::optional<domain::ScimFilter> &filter, const ScimSlice &slice);

/// Returns whether SCIM manages any user.
[[nodiscard]] bool isUsed(Transaction &tx);
/// Stores whether SCIM has disabled the account, and may therefore enable it. Returns false if
/// that is no change.
bool setDisabling(Transaction &tx, const QUuid &userId, bool hasDisabled);

} // namespace scim_users

} // namespace sb::storage
