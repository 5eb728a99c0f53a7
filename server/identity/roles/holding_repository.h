// The view grant_sources: which roles people hold, where, until when, and from which source. All
// that tells people about that reads this view.
#pragma once

#include "server/identity/roles/access_sentences.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"

#include <map>
#include <optional>

#include <QMap>
#include <QSet>

namespace sb::storage {

struct AccessHolder
{
    QString email = {};
    /// One key for each role and each permission in each scope. They only serve to find a loss.
    QSet<QString> rights = {};
};

/// By the request that has asked for the timed access.
using AccessHolders = std::map<QUuid, AccessHolder>;

namespace holdings {

/// Oldest first. Of one user if `userId` is given.
[[nodiscard]] domain::Page<api::HeldRole> list(Transaction &tx, const std::optional<QUuid> &userId,
                                               const domain::PageRequest &page);
/// The same for the grants of one role, each with the name and the state of its user.
[[nodiscard]] domain::Page<api::HeldRole> listHolders(Transaction &tx, const QUuid &roleId,
                                                      const std::optional<QUuid> &userId,
                                                      const domain::PageRequest &page);
/// Of one role or of all, without `place`. Those without a scope come first.
[[nodiscard]] std::vector<domain::PlacedGrant> ofUser(Transaction &tx, const QUuid &userId,
                                                      const std::optional<QUuid> &roleId);
/// Returns the groups that give the same as this grant.
[[nodiscard]] QStringList groupsBehind(Transaction &tx, const QUuid &grantId);
/// Returns the addresses of all who hold the role in any scope, or of those in `group`.
[[nodiscard]] QStringList addressesWith(Transaction &tx, const QUuid &roleId,
                                        const std::optional<QString> &group = {});
/// Returns the number of enabled members of each group that has any.
[[nodiscard]] QMap<QString, int> groupSizes(Transaction &tx);
/// Of one user or of all.
[[nodiscard]] AccessHolders ofRunningAccesses(Transaction &tx, const std::optional<QUuid> &userId);
/// Returns the scope of the protected folder for which the role was made. Empty for other roles.
[[nodiscard]] api::Scope folderOf(Transaction &tx, const QUuid &roleId);

} // namespace holdings

} // namespace sb::storage
