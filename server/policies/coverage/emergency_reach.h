// Finds the places that a change brings under an emergency grant. Their workflow stays the same,
// but more people can approve their requests single-handedly.
#pragma once

#include "server/policies/coverage/rule_index.h"

#include <map>

namespace sb::domain {

class EmergencyReach
{
public:
    /// All arguments must outlive this object.
    EmergencyReach(const RuleSet &before, const RuleSet &after, const RuleIndex &beforeIndex,
                   const RuleIndex &afterIndex);

    /// The scoped grants of emergency roles. Empty if the change doesn't touch any project,
    /// environment, claim or store.
    [[nodiscard]] const std::vector<const GrantGroup *> &grants() const { return m_grants; }

    /// Returns the values of `key` in the scopes of the grants that can apply in this store.
    [[nodiscard]] QStringList valuesIn(const RuleStore &store, const QString &key) const;
    /// Returns the emergency roles with a grant that newly covers the place.
    [[nodiscard]] QStringList rolesGaining(const PlaceVariants &then,
                                           const PlaceVariants &now) const;

private:
    /// A project or environment that a requester can name for a secret that no target claims.
    struct Owner
    {
        NamedOwner after = {};
        /// Unset if requesters couldn't name it before.
        std::optional<NamedOwner> before = {};

        [[nodiscard]] bool isChanged() const;
    };

    [[nodiscard]] bool gains(const GrantGroup &grant, const PlaceVariants &then,
                             const PlaceVariants &now, const Owner *owner) const;

    const RuleIndex &m_before;
    const RuleIndex &m_after;
    std::vector<const GrantGroup *> m_grants;
    /// Keyed by project ID.
    std::multimap<QUuid, Owner> m_owners;
    bool m_hasChangedOwner = false;
};

} // namespace sb::domain
