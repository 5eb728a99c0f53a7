// Grants that cover more secrets after migration 0051, because they are scoped to a project or
// environment whose targets claim secrets in KV mounts.
#pragma once

#include "server/platform/database/transaction.h"

#include <vector>

#include <QString>

namespace sb::storage {

struct WidenedGrants
{
    /// An email address, or the name of a group at the identity provider.
    QString holder = {};
    bool isGroup = false;
    QString role = {};
    /// Empty if the grant applies to the environment in any project.
    QString project = {};
    /// Empty if the grant applies to all environments of the project.
    QString environment = {};
};

/// Lists the grants that the migration would widen, ordered by holder. The list is empty if the
/// migration has already been applied, or if the database role isn't allowed to migrate. The
/// queries also work on the first release's schema.
[[nodiscard]] std::vector<WidenedGrants> listReachGains(Transaction &tx);

} // namespace sb::storage
