#include "server/requests/submit/store_choice.h"

#include <algorithm>
#include <set>

namespace sb::domain {

std::optional<std::size_t> chooseStore(const std::vector<StoreCandidate> &stores)
{
    const auto holder = std::ranges::find(stores, Holding::Has, &StoreCandidate::holding);
    const auto without = std::ranges::count(stores, Holding::NeverHad, &StoreCandidate::holding);
    if (holder != stores.end() && without == std::ssize(stores) - 1)
        return static_cast<std::size_t>(holder - stores.begin());
    return std::nullopt;
}

std::optional<std::size_t> chooseStoreOfAnyType(const std::vector<TypedCandidate> &stores)
{
    const auto anyHas = [&](const auto &quality) { return std::ranges::any_of(stores, quality); };
    const bool isHeld =
        anyHas([](const TypedCandidate &one) { return one.store.holding == Holding::Has; });
    const bool isClaimed = anyHas(&TypedCandidate::isClaimed);
    std::set<QString> types;
    for (const TypedCandidate &one : stores) {
        if (one.store.holding != Holding::NeverHad || (!isHeld && (one.isClaimed || !isClaimed)))
            types.insert(one.providerType);
    }
    if (types.size() != 1)
        return std::nullopt;
    std::vector<std::size_t> positions;
    std::vector<StoreCandidate> ofType;
    for (std::size_t at = 0; at < stores.size(); ++at) {
        if (!types.contains(stores[at].providerType))
            continue;
        if (stores[at].isOnlyOfType)
            return at;
        positions.push_back(at);
        ofType.push_back(stores[at].store);
    }
    const auto chosen = chooseStore(ofType);
    return chosen ? std::optional(positions[*chosen]) : std::nullopt;
}

} // namespace sb::domain
