// Queries for the `grant_sources` view: which roles people hold, where, until when, and from which
// source. Everything that displays this information reads this view.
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
    /// One key for each role and each permission in each scope. These are only used to detect
    /// whether the user lost any.
    QSet<QString> rights = {};
};

/// Keyed by the ID of the request that asked for the timed access.
using AccessHolders = std::map<QUuid, AccessHolder>;

namespace holdings {

/// Lists grants, oldest first, optionally only those of `userId`.
[[nodiscard]] domain::Page<api::HeldRole> list(Transaction &tx, const std::optional<QUuid> &userId,
                                               const domain::PageRequest &page);
/// Like `list`, but for the grants of one role, and with each user's name and state filled in.
[[nodiscard]] domain::Page<api::HeldRole> listHolders(Transaction &tx, const QUuid &roleId,
                                                      const std::optional<QUuid> &userId,
                                                      const domain::PageRequest &page);
/// Returns the user's grants, optionally only for one role, with unscoped ones first. `place` is
/// left empty.
[[nodiscard]] std::vector<domain::PlacedGrant> ofUser(Transaction &tx, const QUuid &userId,
                                                      const std::optional<QUuid> &roleId);
/// Returns the groups that provide the same role and scope as this grant.
[[nodiscard]] QStringList groupsBehind(Transaction &tx, const QUuid &grantId);
/// Returns the email addresses of everyone who holds the role in any scope, optionally limited to
/// members of `group`.
[[nodiscard]] QStringList addressesWith(Transaction &tx, const QUuid &roleId,
                                        const std::optional<QString> &group = {});
/// Returns the number of enabled members of each group that has any.
[[nodiscard]] QMap<QString, int> groupSizes(Transaction &tx);
/// Returns the holders of active timed accesses, for one user or for all.
[[nodiscard]] AccessHolders ofRunningAccesses(Transaction &tx, const std::optional<QUuid> &userId);
/// Returns the scope of the protected folder that the role was created for. Empty for other roles.
[[nodiscard]] api::Scope folderOf(Transaction &tx, const QUuid &roleId);

} // namespace holdings

} // namespace sb::storage
