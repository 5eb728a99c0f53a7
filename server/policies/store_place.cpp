#include "server/policies/store_place.h"

#include "server/platform/common/selector_keys.h"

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
                                             std::vector<EnvironmentClaim> claims)
{
    std::erase_if(claims, [&](const EnvironmentClaim &claim) {
        const auto &name = claim.target.clusterName;
        return bare.storeId && name && !bare.storeNames.contains(*name);
    });
    return claims;
}

std::vector<ScopeTarget> placesOfMissedTargets(const ScopeTarget &bare,
                                               const std::vector<EnvironmentClaim> &claims,
                                               const QStringList &unknownNames)
{
    std::vector<ScopeTarget> places;
    if (unknownNames.isEmpty())
        return places;
    const EnvironmentClaim *winner = winningClaim(claims, bare.location);
    for (const EnvironmentClaim &claim : claims) {
        Location named = bare.location;
        named.clusterName = claim.target.clusterName;
        if (!named.kvMount)
            named.kvMount = claim.target.kvMount;
        if (named.clusterName && unknownNames.contains(*named.clusterName) &&
            targetMatches(claim.target, named) &&
            (!winner || isMorePrecise(claim.target, winner->target)))
            places.push_back(
                claimedPlace({.location = named, .isDefaultMount = bare.isDefaultMount}, {claim}));
    }
    return places;
}

bool missesStoreNameOfPolicy(const ScopeTarget &bare, const api::Policy &policy)
{
    return policy.selector.contains(clusterKey) &&
           !bare.storeNames.contains(policy.selector.at(clusterKey));
}

} // namespace sb::domain
