// Whether a store works. An online agent is no proof, because the agent's mount or rights may be
// wrong.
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
/// Returns the note of a store whose default mount is discovered folder by folder.
[[nodiscard]] QString foldersOnlyNote();

/// Sets `health` and `healthText`.
void judgeHealth(api::Store &store, const HealthFacts &facts);

/// Returns `Agent::statusText`.
[[nodiscard]] QString agentStatusText(const api::Agent &agent);

/// Returns a warning that names these temporary database users, or an empty string for none.
[[nodiscard]] QString unremovedUsersText(const QStringList &usernames);

} // namespace sb::domain
