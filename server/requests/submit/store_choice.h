// Chooses the store for a request that names no store. The choice is made once, at the submission.
#pragma once

#include <optional>
#include <vector>

#include <QString>

namespace sb::domain {

enum class Holding {
    /// An agent has listed, read or written the secret in this store, and the secret is not
    /// missing.
    Has,
    /// A complete listing has lacked the secret, and the store has never had it.
    NeverHad,
    NotKnown
};

/// A store in which the caller may request the secret.
struct StoreCandidate
{
    Holding holding = Holding::NotKnown;
    /// The store has no name, and is the oldest of its type. Requests that name no store have
    /// always gone to this store.
    bool isUsual = false;
};

/// Chooses among the candidates of a type with several stores. Returns the position of the store,
/// or nullopt if the request must name it.
[[nodiscard]] std::optional<std::size_t> chooseStore(const std::vector<StoreCandidate> &stores);

/// A StoreCandidate for a secret's name that gives neither the store nor the store's type.
struct TypedCandidate
{
    QString providerType = {};
    StoreCandidate store = {};
    bool isOnlyOfType = false;
    /// A target of an environment covers the path in this store.
    bool isClaimed = false;
};

/// Like chooseStore, but among stores of several types. A type drops out if none of its stores has
/// ever had the secret, while another type has the secret or only other types have targets for the
/// path. Returns nullopt unless exactly one type is left. chooseStore decides if that type has
/// several stores.
[[nodiscard]] std::optional<std::size_t>
chooseStoreOfAnyType(const std::vector<TypedCandidate> &stores);

} // namespace sb::domain
