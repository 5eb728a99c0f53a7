// The secret stores that an agent serves.
#pragma once

#include "agent/providers/provider.h"

#include <map>
#include <memory>

#include <QString>

namespace sb::agent {

struct Store
{
    /// Provider type, such as `vault`.
    QString type = {};
    /// The name that jobs use to choose among several stores of one type (`cluster_name`). May be
    /// empty.
    QString cluster = {};
    std::unique_ptr<Provider> provider = {};
};

/// Keyed by the name used in logs and /readyz: `vault`, or `vault/eu` for a store in
/// SB_STORES_FILE.
using Stores = std::map<QString, Store>;

/// Returns the store for a job, or end() if there is none. `cluster` is empty if the job names
/// none. Prefers the store with that name, and falls back to the one without a name. A
/// job without a cluster goes to the store without a name, or to the only store of its type. The
/// server only hands out jobs for which these rules select the intended store.
[[nodiscard]] Stores::const_iterator findStore(const Stores &stores, const QString &type,
                                               const QString &cluster);

/// Returns whether any of the stores creates temporary database users.
[[nodiscard]] bool hasDatabaseUsers(const Stores &stores);

} // namespace sb::agent
