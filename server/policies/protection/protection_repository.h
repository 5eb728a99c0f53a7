// Table protections: which objects the one step for a folder has made. No request depends on it.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/protection/folder_grant.h"

#include <vector>

#include <QStringList>
#include <QUuid>

namespace sb::storage {

/// An object with another revision was changed by hand.
struct MadeObjects
{
    QUuid policyId = {};
    qint64 policyRevision = 0;
    QUuid workflowId = {};
    qint64 workflowRevision = 0;
    QUuid roleId = {};
    qint64 roleRevision = 0;
    /// Null if the folder uses an environment that somebody has made by hand.
    QUuid environmentId = {};
    /// Of users and of groups.
    QStringList grantIds = {};
};

namespace protections {

[[nodiscard]] std::vector<MadeObjects> list(Transaction &tx);
/// Replaces the row of the same policy.
void put(Transaction &tx, const MadeObjects &made);
/// Whoever has made them. A group counts once, without its members.
[[nodiscard]] std::vector<domain::FolderGrant> listGrants(Transaction &tx, const QUuid &roleId);

} // namespace protections

} // namespace sb::storage
