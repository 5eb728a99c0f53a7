// Chooses the store for a request that doesn't specify one. The choice is made once, on submission.
#pragma once

#include <optional>
#include <vector>

#include <QString>

namespace sb::domain {

enum class Holding {
    /// An agent has listed, read or written the secret in this store, and the secret is not
    /// missing.
    Has,
    /// The secret was absent from a complete listing, and the store has never had it.
    NeverHad,
    NotKnown
};

/// A store in which the caller may request the secret.
struct StoreCandidate
{
    Holding holding = Holding::NotKnown;
};

/// Chooses among the candidates when a type has several stores. Returns the store's index, or
/// nullopt if the request must specify the store.
[[nodiscard]] std::optional<std::size_t> chooseStore(const std::vector<StoreCandidate> &stores);

/// A StoreCandidate for a secret name that specifies neither the store nor the store type.
struct TypedCandidate
{
    QString providerType = {};
    StoreCandidate store = {};
    bool isOnlyOfType = false;
    /// A target of an environment covers the path in this store.
    bool isClaimed = false;
};

/// Like chooseStore, but across several store types. A type is ruled out if none of its stores has
/// ever had the secret, and either another type has it or only other types have targets for the
/// path. Returns nullopt unless exactly one type remains. If that type has several stores,
/// chooseStore picks among them.
[[nodiscard]] std::optional<std::size_t>
chooseStoreOfAnyType(const std::vector<TypedCandidate> &stores);

} // namespace sb::domain
