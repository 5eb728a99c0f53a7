#include "server/policies/coverage/placeholder_stores.h"

#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/rule_index.h"
#include "shared/api/provider_types.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// A store's type and name. An empty string matches any type or name.
using TypeAndName = std::pair<QString, QString>;

TypeAndName storeMentionedIn(const Scope &scope)
{
    return {scopeValue(scope, providerKey), scopeValue(scope, clusterKey)};
}

RuleStore placeholderFor(const TypeAndName &wanted)
{
    RuleStore store;
    store.providerType = wanted.first;
    store.name = wanted.second;
    if (!store.name.isEmpty())
        store.names = QStringList{store.name};
    if (api::hasMounts(store.providerType))
        store.defaultMount = anyOtherMount;
    return store;
}

} // namespace

std::vector<RuleStore> placeholderStoresOf(const RuleSet &before, const RuleSet &after,
                                           const std::vector<const GrantGroup *> &grants)
{
    std::set<TypeAndName> existing;
    // Start with an entry for any type and name, so that a server without stores gets placeholders.
    // On other servers, it matches an existing store and is skipped.
    std::set<TypeAndName> mentioned{TypeAndName()};
    // Vault is always tried, because every kind of rule can apply to it.
    std::set<QString> types{u"vault"_s};
    for (const RuleSet *rules : {&before, &after}) {
        for (const RuleStore &store : rules->stores) {
            types.insert(store.providerType);
            for (const QString &name : store.names + QStringList{QString()})
                existing.insert(
                    {TypeAndName(store.providerType, name), TypeAndName(QString(), name)});
        }
        for (const api::Policy &policy : rules->policies) {
            if (policy.enabled)
                mentioned.insert(storeMentionedIn(policy.selector));
        }
        for (const EnvironmentClaim &claim : rules->claims)
            mentioned.emplace(claim.target.providerType,
                              claim.target.clusterName.value_or(QString()));
    }
    for (const GrantGroup *group : grants)
        mentioned.insert(storeMentionedIn(group->scope));
    for (const auto &[type, name] : mentioned) {
        if (!type.isEmpty())
            types.insert(type);
    }

    std::set<TypeAndName> missing;
    for (const TypeAndName &mention : mentioned) {
        if (existing.contains(mention))
            continue;
        for (const QString &type : mention.first.isEmpty() ? types : std::set{mention.first})
            missing.emplace(type, mention.second);
    }
    return missing | std::views::transform(placeholderFor) | std::ranges::to<std::vector>();
}

} // namespace sb::domain
