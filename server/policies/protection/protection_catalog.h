// Finds the objects that belong to protected folders. Recorded IDs and revisions are used where
// they exist. Objects without a record are recognized by their content.
#pragma once

#include "server/policies/protection/protection_plan.h"
#include "server/policies/protection/protection_repository.h"

#include <QHash>

namespace sb::services {

class ProtectionCatalog
{
public:
    /// `rules` must outlive the catalog. The caller holds the lock for rule changes.
    ProtectionCatalog(storage::Transaction &tx, const domain::RuleSet &rules);

    /// The policies of all protections: recorded ones first, then by rank.
    [[nodiscard]] const std::vector<const api::Policy *> &policies() const { return m_policies; }

    /// Returns nullptr if the folder has no protection.
    [[nodiscard]] const api::Policy *policyOf(const domain::ProtectedFolder &folder) const;
    /// Returns the objects of the protection that `policy` belongs to, which must be one of
    /// `policies()`. If there's no record, the result has no grants, and has revision 0 for each
    /// object that differs from what `protect` would create.
    [[nodiscard]] storage::MadeObjects objectsOf(storage::Transaction &tx,
                                                 const api::Policy &policy) const;
    /// Returns the environment that was created for the policy's folder, or a null ID.
    [[nodiscard]] QUuid environmentOf(const api::Policy &policy) const;

    /// Whether the environment was created for a folder and hasn't been edited since.
    [[nodiscard]] bool ownsEnvironment(const QUuid &id) const;
    /// Returns the environments that `protect` may add another folder to.
    [[nodiscard]] QList<QUuid> extendableEnvironments() const;

private:
    [[nodiscard]] QUuid environmentTargeting(const api::Policy &policy) const;

    const domain::RuleSet &m_rules;
    /// Keyed by policy ID.
    QHash<QUuid, storage::MadeObjects> m_records;
    std::vector<const api::Policy *> m_policies;
    QList<QUuid> m_ownEnvironments;
};

} // namespace sb::services
