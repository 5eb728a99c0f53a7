#include "server/policies/store_place.h"

#include "server/platform/common/selector_keys.h"

#include <algorithm>

namespace sb::domain {

ScopeTarget placeIn(const StoreFacts &store, Location sent)
{
    sent.clusterName = store.name.isEmpty() ? std::nullopt : std::optional(store.name);
    if (!sent.kvMount)
        sent.kvMount = store.defaultMount;
    return {.location = sent,
            .isDefaultMount = sent.kvMount && sent.kvMount == store.defaultMount,
            .storeId = store.id,
            .storeNames = store.names};
}

std::vector<EnvironmentClaim> claimsForStore(const ScopeTarget &bare,
                                             std::vector<EnvironmentClaim> claims,
                                             const QStringList &unknownNames)
{
    std::erase_if(claims, [&](const EnvironmentClaim &claim) {
        const auto &name = claim.target.clusterName;
        return bare.storeId && name && !bare.storeNames.contains(*name) &&
               !unknownNames.contains(*name);
    });
    return claims;
}

bool missesTarget(const ScopeTarget &bare, const std::vector<EnvironmentClaim> &claims,
                  const QStringList &unknownNames)
{
    if (unknownNames.isEmpty())
        return false;
    const auto places = candidatePlaces(bare.location, claims);
    return std::ranges::any_of(places, [&](const ScopeTarget &place) {
        return unknownNames.contains(place.location.clusterName.value_or(QString()));
    });
}

bool missesStoreNameOfPolicy(const ScopeTarget &bare, const api::Policy &policy)
{
    return policy.selector.contains(clusterKey) &&
           !bare.storeNames.contains(policy.selector.at(clusterKey));
}

} // namespace sb::domain
