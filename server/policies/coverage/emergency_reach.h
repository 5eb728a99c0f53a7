// Finds the places that a change brings under an emergency grant. Their workflow stays the same,
// but more people can approve their requests single-handedly.
#pragma once

#include "server/policies/coverage/rule_index.h"

namespace sb::domain {

class EmergencyReach
{
public:
    /// `after` must outlive this object.
    EmergencyReach(const RuleSet &before, const RuleSet &after);

    /// The scoped grants of emergency roles. Empty if the change doesn't touch any project,
    /// environment, claim or store.
    [[nodiscard]] const std::vector<const GrantGroup *> &grants() const { return m_grants; }

    /// Returns the values of `key` in the scopes of the grants that can apply in this store.
    [[nodiscard]] QStringList valuesIn(const RuleStore &store, const QString &key) const;
    /// Returns the emergency roles with a grant that newly covers the place.
    [[nodiscard]] QStringList rolesGaining(const PlaceRules &then, const PlaceRules &now) const;

private:
    std::vector<const GrantGroup *> m_grants;
};

} // namespace sb::domain
