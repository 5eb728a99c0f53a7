// Determines whether a store works. Having an online agent isn't enough, because the agent's mount
// or permissions may be wrong.
#pragma once

#include "shared/api/store.h"

namespace sb::domain {

/// What `judgeHealth` needs besides the members of api::Store.
struct HealthFacts
{
    bool hasOnlineAgent = false;
    /// A discovery has succeeded since the store got its default mount.
    bool isDiscovered = false;
    /// The store has a name, or has an agent that can list a store without a name.
    bool canBeDiscovered = true;
};

/// Returns the `discoveryNote` of a store whose last discovery has failed.
[[nodiscard]] QString failedDiscoveryNote(const QString &error);
/// Returns the `discoveryNote` for a store whose default mount is discovered folder by folder.
[[nodiscard]] QString foldersOnlyNote();

/// Sets `health` and `healthText`.
void judgeHealth(api::Store &store, const HealthFacts &facts);

/// Returns `Agent::statusText`.
[[nodiscard]] QString agentStatusText(const api::Agent &agent);

/// Returns a warning that lists these temporary database users, or an empty string if there are
/// none.
[[nodiscard]] QString unremovedUsersText(const QStringList &usernames);

} // namespace sb::domain
