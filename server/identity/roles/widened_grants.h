// Grants that cover more secrets after the migration 0051: those for a project or environment whose
// targets claim secrets in KV mounts.
#pragma once

#include "server/platform/database/transaction.h"

#include <vector>

#include <QString>

namespace sb::storage {

struct WidenedGrants
{
    /// An e-mail address, or the name of a group of the identity provider.
    QString holder = {};
    bool isGroup = false;
    QString role = {};
    /// Empty for an environment of any project.
    QString project = {};
    /// Empty for all environments of the project.
    QString environment = {};
};

/// Lists the grants, ordered by holder. The list is empty in a database that has the migration, and
/// for a role that may not migrate. Reads only what the first version had, too.
[[nodiscard]] std::vector<WidenedGrants> listReachGains(Transaction &tx);

} // namespace sb::storage
