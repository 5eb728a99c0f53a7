#include "server/policies/coverage/emergency_reach.h"

#include "server/platform/common/selector_keys.h"
#include "shared/api/provider_types.h"
#include "shared/api/rule_text.h"

#include <algorithm>
#include <tuple>

#include <QSet>

namespace sb::domain {

namespace {

/// Returns the owners that a requester can name, keyed by ID: active projects, and their
/// environments that have no targets.
std::map<QUuid, NamedOwner> nameableOwners(const RuleSet &rules)
{
    std::map<QUuid, NamedOwner> owners;
    for (const api::Project &project : rules.projects) {
        if (project.isActive())
            owners.emplace(project.id, NamedOwner{.project = &project});
    }
    for (const api::Environment &environment : rules.environments) {
        const auto owner = owners.find(environment.projectId);
        if (environment.targets.empty() && owner != owners.end())
            owners.emplace(environment.id, NamedOwner{.project = owner->second.project,
                                                      .environment = &environment});
    }
    return owners;
}

bool hasEmergencyRole(const api::Workflow *workflow, const QString &role)
{
    return workflow && workflow->emergencyRoleId && workflow->emergencyRoleName == role &&
           api::approvalsNeeded(*workflow) > 0;
}

} // namespace

bool EmergencyReach::Owner::isChanged() const
{
    return !before || (after.environment && after.environment->type != before->environment->type);
}

EmergencyReach::EmergencyReach(const RuleSet &before, const RuleSet &after,
                               const RuleIndex &beforeIndex, const RuleIndex &afterIndex)
    : m_before(beforeIndex), m_after(afterIndex)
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
    if (m_grants.empty())
        return;
    const auto formerOwners = nameableOwners(before);
    for (const auto &[id, named] : nameableOwners(after)) {
        Owner owner{.after = named};
        if (const auto former = formerOwners.find(id); former != formerOwners.end())
            owner.before = former->second;
        m_hasChangedOwner = m_hasChangedOwner || owner.isChanged();
        m_owners.emplace(named.project->id, owner);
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

/// Returns whether the change newly lets holders of `grant` give emergency approval at this place.
/// `owner` is null for a request that names no project.
bool EmergencyReach::gains(const GrantGroup &grant, const PlaceVariants &then,
                           const PlaceVariants &now, const Owner *owner) const
{
    const ScopeTarget is = owner ? placeNaming(now.place, owner->after) : now.place;
    const bool wasNameable = owner && owner->before && !then.place.isOwned;
    const ScopeTarget was = wasNameable ? placeNaming(then.place, *owner->before) : then.place;
    if (!scopeCovers(grant.scope, is) || scopeCovers(grant.scope, was))
        return false;
    const auto isAccepted = [](const RequestVariant &variant) {
        return variant.refusal == RefusalReason::None;
    };
    const auto hasRole = [&](const RequestVariant &variant) {
        return hasEmergencyRole(variant.choice.workflow, grant.role);
    };
    // The role must have applied here before. If it's new, the workflow comparison already reports
    // it.
    const auto gainsFor = [&](api::RequestType type, const auto variants) {
        const bool hadRole =
            owner && !wasNameable
                ? std::ranges::any_of(then.*variants, hasRole)
                : hasEmergencyRole(m_before.choiceAt(was, type).workflow, grant.role);
        return hadRole && std::ranges::any_of(now.*variants, isAccepted) &&
               hasEmergencyRole(m_after.choiceAt(is, type).workflow, grant.role);
    };
    return gainsFor(api::RequestType::Read, &PlaceVariants::read) ||
           (!api::factsOf(is.location.providerType).createsDatabaseUsers &&
            gainsFor(api::RequestType::Patch, &PlaceVariants::change));
}

QStringList EmergencyReach::rolesGaining(const PlaceVariants &then, const PlaceVariants &now) const
{
    if (m_grants.empty())
        return {};
    const bool isMoved = then.place != now.place;
    if (!isMoved && (now.place.isOwned || !m_hasChangedOwner))
        return {};
    const auto gainsByNaming = [&](const GrantGroup &grant) {
        const auto [first, last] =
            grant.scope.contains(projectKey)
                ? m_owners.equal_range(QUuid::fromString(grant.scope.at(projectKey)))
                : std::pair(m_owners.begin(), m_owners.end());
        return std::any_of(first, last, [&](const auto &entry) {
            return (isMoved || entry.second.isChanged()) && gains(grant, then, now, &entry.second);
        });
    };
    QStringList roles;
    for (const GrantGroup *grant : m_grants) {
        const QString prefix = scopeValue(grant->scope, refPrefixKey);
        if (roles.contains(grant->role) ||
            (!prefix.isEmpty() && !ruleMatches(now.place, refPrefixKey, prefix)))
            continue;
        if (gains(*grant, then, now, nullptr) || (!now.place.isOwned && gainsByNaming(*grant)))
            roles.append(grant->role);
    }
    return roles;
}

} // namespace sb::domain
