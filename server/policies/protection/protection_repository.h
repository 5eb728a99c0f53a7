// Tables protections and made_environments: which objects the one step for a folder has made. No
// request depends on it.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/protection/folder_grant.h"

#include <vector>

#include <QSet>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

/// An object with another revision was changed by hand. Revision 0 marks an imported object that
/// differs from what `protect` would create.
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
/// Keeps the edit that replaced `oldRevision` from counting as manual. Earlier edits still count.
void advancePolicyRevision(Transaction &tx, const QUuid &policyId, qint64 oldRevision);
/// Whoever has made them. A group counts once, without its members.
[[nodiscard]] std::vector<domain::FolderGrant> listGrants(Transaction &tx, const QUuid &roleId);

/// Returns the environments that were made for folders, and that nobody has changed by hand. Edits
/// of them then wait for the transaction.
[[nodiscard]] QList<QUuid> listOwnEnvironments(Transaction &tx);
/// Records the environment as it is now, with its watch, as such an environment.
void putOwnEnvironment(Transaction &tx, const QUuid &id);
/// Returns the environments that have no record, but have the watch that `protect` sets. Locks them
/// against edits until the transaction ends.
[[nodiscard]] QSet<QUuid> listCandidateEnvironments(Transaction &tx);

struct EnvironmentUser
{
    /// Such as `the rule`.
    QString kind = {};
    QString name = {};
};

/// Returns something that names the environment or its whole project, other than these grants.
[[nodiscard]] std::optional<EnvironmentUser> findUserOf(Transaction &tx, const QUuid &environmentId,
                                                        const QStringList &ignoredGrantIds);

} // namespace protections

} // namespace sb::storage
