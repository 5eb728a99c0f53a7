#include "server/policies/coverage/emergency_reach.h"

#include "server/platform/common/selector_keys.h"
#include "shared/api/rule_text.h"

#include <tuple>

#include <QSet>

namespace sb::domain {

namespace {

bool hasEmergencyRole(const api::Workflow *workflow, const QString &role)
{
    return workflow && workflow->emergencyRoleId && workflow->emergencyRoleName == role &&
           api::approvalsNeeded(*workflow) > 0;
}

/// Returns whether the change newly lets holders of `grant` give emergency approval at this place.
bool gainsPlace(const GrantGroup &grant, const PlaceRules &then, const PlaceRules &now)
{
    // The role must have applied here before. If it's new, the workflow comparison already reports
    // it.
    const auto keepsRole = [&](const RequestVariant &was, const RequestVariant &is) {
        return is.refusal == RefusalReason::None &&
               hasEmergencyRole(was.choice.workflow, grant.role) &&
               hasEmergencyRole(is.choice.workflow, grant.role);
    };
    return scopeCovers(grant.scope, now.place) && !scopeCovers(grant.scope, then.place) &&
           (keepsRole(then.read, now.read) || keepsRole(then.change, now.change));
}

} // namespace

EmergencyReach::EmergencyReach(const RuleSet &before, const RuleSet &after)
{
    const auto placesOf = [](const RuleSet &rules) {
        return std::tie(rules.projects, rules.environments, rules.claims, rules.stores);
    };
    if (placesOf(before) == placesOf(after))
        return;
    QSet<QString> roles;
    for (const api::Workflow &workflow : after.workflows) {
        if (workflow.emergencyRoleId)
            roles.insert(workflow.emergencyRoleName);
    }
    for (const GrantGroup &grant : after.grants) {
        if (roles.contains(grant.role))
            m_grants.push_back(&grant);
    }
}

QStringList EmergencyReach::valuesIn(const RuleStore &store, const QString &key) const
{
    QStringList values;
    for (const GrantGroup *grant : m_grants) {
        const QString type = scopeValue(grant->scope, providerKey);
        const QString name = scopeValue(grant->scope, clusterKey);
        if (grant->scope.contains(key) && (type.isEmpty() || type == store.providerType) &&
            (name.isEmpty() || store.names.contains(name)))
            values.append(grant->scope.at(key));
    }
    return values;
}

QStringList EmergencyReach::rolesGaining(const PlaceRules &then, const PlaceRules &now) const
{
    if (then.place == now.place)
        return {};
    QStringList roles;
    for (const GrantGroup *grant : m_grants) {
        if (!roles.contains(grant->role) && gainsPlace(*grant, then, now))
            roles.append(grant->role);
    }
    return roles;
}

} // namespace sb::domain
