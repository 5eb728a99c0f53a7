// Queries for the `protections` and `made_environments` tables, which record the objects that
// `protect` created for each folder. No request depends on these tables.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/protection/folder_grant.h"
#include "shared/api/policy.h"

#include <vector>

#include <QSet>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

/// The objects that `protect` created. If an object's current revision differs, it was changed
/// manually. Revision 0 marks an imported object that differs from what `protect` would create.
struct MadeObjects
{
    QUuid policyId = {};
    qint64 policyRevision = 0;
    QUuid workflowId = {};
    qint64 workflowRevision = 0;
    QUuid roleId = {};
    qint64 roleRevision = 0;
    /// Null if the folder uses a manually created environment.
    QUuid environmentId = {};
    /// Includes grants to both users and groups.
    QStringList grantIds = {};
};

namespace protections {

[[nodiscard]] std::vector<MadeObjects> list(Transaction &tx);
/// Inserts the record, or replaces the existing one for the same policy.
void put(Transaction &tx, const MadeObjects &made);
/// Advances the policy's recorded revision, so that the edit that replaced `oldRevision` doesn't
/// count as manual. Earlier manual edits still count.
void advancePolicyRevision(Transaction &tx, const QUuid &policyId, qint64 oldRevision);
/// Call this before an edit of the workflow that shouldn't count as manual. Earlier manual edits
/// still count.
void advanceWorkflowRevision(Transaction &tx, const QUuid &workflowId);
/// Sets `isProtection` on each policy that has a record and still uses the recorded workflow.
void markPolicies(Transaction &tx, std::vector<api::Policy> &policies);
/// Lists the role's grants, regardless of who created them. A group is listed once, without its
/// members.
[[nodiscard]] std::vector<domain::FolderGrant> listGrants(Transaction &tx, const QUuid &roleId);

/// Returns the environments that were created for folders and haven't been changed manually. Locks
/// them against edits until the transaction ends.
[[nodiscard]] QList<QUuid> listOwnEnvironments(Transaction &tx);
/// Records that `protect` created the environment and its watch, at its current revision.
void putOwnEnvironment(Transaction &tx, const QUuid &id);
/// Returns the environments that have no record, but have the watch that `protect` sets. Locks them
/// against edits until the transaction ends.
[[nodiscard]] QSet<QUuid> listCandidateEnvironments(Transaction &tx);

struct EnvironmentUser
{
    /// The kind of object, as a phrase such as `the rule`.
    QString kind = {};
    QString name = {};
};

/// Returns an object that refers to the environment or to its whole project, ignoring the grants in
/// `ignoredGrantIds`.
[[nodiscard]] std::optional<EnvironmentUser> findUserOf(Transaction &tx, const QUuid &environmentId,
                                                        const QStringList &ignoredGrantIds);

} // namespace protections

} // namespace sb::storage
