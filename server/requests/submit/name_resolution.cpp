#include "server/requests/submit/name_resolution.h"

#include "server/inventory/secret_pages.h"
#include "server/projects/secret_name_repository.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <set>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

/// Lists show this many characters of an ID. Shorter input is more likely a word than an ID, such
/// as `cafe`.
constexpr qsizetype minSecretIdLength = 8;

std::vector<PlacedSecret> listableAmong(Transaction &tx, const domain::Caller &caller,
                                        const std::vector<QUuid> &ids)
{
    std::vector<PlacedSecret> secrets;
    for (const QUuid &id : ids) {
        if (auto secret = findListableSecret(tx, caller, id))
            secrets.push_back(std::move(*secret));
    }
    return secrets;
}

bool isAmongStores(const std::vector<api::NamedStore> &stores, const domain::ScopeTarget &place)
{
    return std::ranges::contains(stores, place.storeId.value_or(QUuid()), &api::NamedStore::id);
}

/// Returns the other secrets whose name, or whose name in Vault, is the path of `target`.
std::vector<PlacedSecret> secretsNamedByPath(Transaction &tx, const domain::Caller &caller,
                                             const domain::Location &target)
{
    const auto present = [&](const std::vector<api::NameParts> &readings) {
        return listableAmong(tx, caller, storage::secret_names::findPresent(tx, readings));
    };
    std::vector<PlacedSecret> secrets;
    // Vault prints `MOUNT/PATH` without any escaping, so take the path literally.
    if (api::hasMounts(target.providerType))
        secrets = present(api::readTypedPath({.path = target.effectiveRef}).withMount);
    const auto parts = api::readSecretName(target.effectiveRef);
    if (!secrets.empty() || !parts || parts->path == target.effectiveRef)
        return secrets;
    std::vector<api::NameParts> readings = api::readTypedPath(*parts).withMount;
    readings.push_back(*parts);
    secrets = present(readings);
    const auto stores = storage::secret_names::load(tx).storesOf(*parts);
    std::erase_if(secrets, [&](const PlacedSecret &secret) {
        return !stores || !isAmongStores(*stores, secret.place);
    });
    return secrets;
}

/// Resolves a secret name that a caller has typed.
class TypedName
{
public:
    TypedName(Transaction &tx, const domain::Caller &caller, QString text, api::SecretNames names)
        : m_tx(tx), m_caller(caller), m_text(std::move(text)), m_names(std::move(names))
    {}

    Result<api::ResolvedSecret> resolve(const api::NameParts &parts) const
    {
        const auto stores = m_names.storesOf(parts);
        if (!stores)
            return failure(stores);
        const std::vector<PlaceInStore> literal = placesOf(parts, *stores);
        std::vector<domain::Location> fitting;
        for (const PlaceInStore &one : literal) {
            if (one.secretId && mayList(one.place))
                fitting.push_back(one.place.location);
        }
        if (const auto withId = secretsWithId(); !withId.empty())
            return theOnlySecret(withId, fitting);
        if (fitting.empty() && core::uuidFromText(m_text))
            return unknownSecret();
        if (stores->empty())
            return failure(ErrorCode::NotFound,
                           u"No store is connected yet. Try again once its agent has started."_s);
        const bool isThere = std::ranges::any_of(literal, [&](const PlaceInStore &one) {
            return one.candidate.holding == domain::Holding::Has && mayList(one.place);
        });
        return isThere ? chosenAmong(literal) : resolveWithMountPrefix(parts, *stores, literal);
    }

private:
    bool mayList(const domain::ScopeTarget &place) const
    {
        return domain::holdsFor(m_caller, model::permissions::secretList, place);
    }

    bool mayUse(const domain::ScopeTarget &place) const
    {
        return mayList(place) ||
               domain::holdsFor(m_caller, model::permissions::secretRequest, place);
    }

    core::Failure unknownSecret() const
    {
        return failure(
            ErrorCode::NotFound,
            u"The secret %1 does not exist, or you don't have permission to request or list it."_s
                .arg(core::quoted(m_text)));
    }

    /// `isUnknown` means that none of the readings is a known secret, so a typo is likely.
    core::Failure ambiguousNameError(const std::vector<domain::Location> &readings,
                                     bool isUnknown = false) const
    {
        constexpr qsizetype maxNamed = 20;
        QStringList names;
        for (const domain::Location &reading : readings)
            names.append(core::quoted(m_names.longNameOf(reading)));
        names.removeDuplicates();
        names.sort();
        return failure(ErrorCode::ClusterAmbiguous,
                       (isUnknown ? u"%1 doesn't match any known secret. Check the name. If it's "
                                    u"new, use %2."_s
                                  : u"The secret name %1 is ambiguous. Use %2."_s)
                           .arg(core::quoted(m_text), core::alternatives(names.mid(0, maxNamed))));
    }

    /// Returns where the path would be in each of the stores. If the name has a mount, stores
    /// without mounts are skipped.
    std::vector<PlaceInStore> placesOf(const api::NameParts &parts,
                                       const std::vector<api::NamedStore> &stores) const
    {
        std::set<QString> types;
        for (const api::NamedStore &store : stores) {
            if (!parts.mount || api::hasMounts(store.providerType))
                types.insert(store.providerType);
        }
        const auto onlyStore = stores.size() == 1 ? std::optional(stores.front().id) : std::nullopt;
        std::vector<PlaceInStore> places;
        for (const QString &type : types) {
            const domain::Location sent{.providerType = type,
                                        .kvMount = parts.mount,
                                        .effectiveRef = api::foldedName(type, parts.path)};
            for (PlaceInStore &one : placesInStores(m_tx, sent, onlyStore)) {
                if (isAmongStores(stores, one.place))
                    places.push_back(std::move(one));
            }
        }
        return places;
    }

    std::vector<PlacedSecret> secretsWithId() const
    {
        const auto ids =
            m_text.size() >= minSecretIdLength ? core::uuidsBeginningWith(m_text) : std::nullopt;
        if (!ids)
            return {};
        return listableAmong(m_tx, m_caller, storage::secret_names::findByIds(m_tx, *ids));
    }

    Result<api::ResolvedSecret> theOnlySecret(const std::vector<PlacedSecret> &secrets,
                                              std::vector<domain::Location> others) const
    {
        if (secrets.size() == 1 && others.empty()) {
            api::ResolvedSecret resolved = resolvedAt(secrets.front().place);
            resolved.secretId = secrets.front().details.id;
            resolved.state = secrets.front().details.state;
            return resolved;
        }
        for (const PlacedSecret &secret : secrets)
            others.push_back(secret.place.location);
        return ambiguousNameError(others);
    }

    /// Tries to interpret the start of the path as a mount, the way Vault writes names. Used when
    /// the literal path matches no present secret that the caller may list.
    Result<api::ResolvedSecret>
    resolveWithMountPrefix(const api::NameParts &parts, const std::vector<api::NamedStore> &stores,
                           const std::vector<PlaceInStore> &literal) const
    {
        std::vector<domain::Location> readings;
        std::vector<std::vector<PlaceInStore>> fitting;
        bool isCertain = true;
        for (const api::NameParts &reading : api::readTypedPath(parts).withMount) {
            // A secret in a folder named `data` takes precedence over the same path without that
            // folder.
            if (isCertain && !readings.empty() && readings.back().kvMount == reading.mount)
                continue;
            std::vector<PlaceInStore> places = placesOf(reading, stores);
            bool fits = false;
            for (const PlaceInStore &one : places) {
                // A caller who may not list the place must not learn whether the secret exists.
                const bool isBlind = !mayList(one.place);
                if (isBlind ? one.place.isDefaultMount && mayUse(one.place)
                            : one.candidate.holding == domain::Holding::Has) {
                    readings.push_back(one.place.location);
                    fits = true;
                    isCertain = isCertain && !isBlind;
                }
            }
            if (fits)
                fitting.push_back(std::move(places));
        }
        if (fitting.empty())
            return chosenAmong(literal);
        for (const PlaceInStore &one : literal) {
            if (mayList(one.place) ? one.secretId.has_value() : mayUse(one.place)) {
                readings.push_back(one.place.location);
                isCertain = false;
            }
        }
        if (!isCertain || fitting.size() > 1)
            return ambiguousNameError(readings);
        return chosenAmong(fitting.front());
    }

    Result<api::ResolvedSecret> chosenAmong(const std::vector<PlaceInStore> &places) const
    {
        // With only one possible place, the result follows from the name alone, so it reveals
        // nothing about the store's contents.
        if (places.size() == 1)
            return resolvedIn(places.front());
        std::vector<const PlaceInStore *> usable;
        std::vector<domain::TypedCandidate> candidates;
        std::vector<domain::Location> readings;
        for (const PlaceInStore &one : places) {
            const domain::Location &where = one.place.location;
            const bool isPossible =
                one.candidate.holding == domain::Holding::Has ||
                api::validateStoreName(where.providerType, where.effectiveRef).isEmpty();
            if (!isPossible || !mayUse(one.place))
                continue;
            usable.push_back(&one);
            readings.push_back(where);
            candidates.push_back({.providerType = where.providerType,
                                  .store = one.candidate,
                                  .isOnlyOfType = one.isOnlyOfType,
                                  .isClaimed = one.place.isOwned});
        }
        if (usable.empty())
            return unknownSecret();
        if (const auto chosen = domain::chooseStoreOfAnyType(candidates))
            return resolvedIn(*usable[*chosen]);
        // A caller who may not list a place must not learn whether the secret exists there.
        return ambiguousNameError(readings, std::ranges::all_of(usable, [&](const auto *one) {
                                      return mayList(one->place) &&
                                             one->candidate.holding != domain::Holding::Has;
                                  }));
    }

    api::ResolvedSecret resolvedAt(const domain::ScopeTarget &place) const
    {
        api::ResolvedSecret resolved{.secretName = m_names.nameOf(place.location),
                                     .location = place.location};
        if (mayUse(place)) {
            resolved.projectId = place.projectId;
            resolved.environment = place.environment;
        } else if (place.isDefaultMount) {
            resolved.location.kvMount.reset();
        }
        return resolved;
    }

    api::ResolvedSecret resolvedIn(const PlaceInStore &one) const
    {
        api::ResolvedSecret resolved = resolvedAt(one.place);
        if (!mayList(one.place))
            return resolved;
        resolved.secretId = one.secretId;
        if (one.candidate.holding == domain::Holding::Has)
            resolved.state = api::SecretState::Present;
        else if (one.candidate.holding == domain::Holding::NeverHad || one.wasSeen)
            resolved.state = api::SecretState::Missing;
        return resolved;
    }

    Transaction &m_tx;
    const domain::Caller &m_caller;
    QString m_text;
    api::SecretNames m_names;
};

} // namespace

Result<api::ResolvedSecret> resolveSecretName(const UnitOfWork &unitOfWork,
                                              const domain::CallContext &call, const QString &text)
{
    if (!call.actor.holdsSomewhere(model::permissions::secretRequest) &&
        !call.actor.holdsSomewhere(model::permissions::secretList))
        return failure(ErrorCode::NotFound,
                       u"You don't have permission to request or list any secrets."_s);
    const auto parts = api::readSecretName(text);
    if (!parts)
        return failure(parts);
    if (parts->path.isEmpty())
        return failure(ErrorCode::InvalidTarget, u"The secret name must include a path."_s);
    return unitOfWork.read([&](Transaction &tx) {
        api::SecretNames names = parts->store ? storage::secret_names::loadCalled(tx, *parts->store)
                                              : storage::secret_names::load(tx);
        return TypedName(tx, call.actor, text.trimmed(), std::move(names)).resolve(*parts);
    });
}

Result<api::ResolvedSecret> resolveSecretName(Transaction &tx, const domain::Caller &caller,
                                              const api::SecretNames &names, const QString &text)
{
    const auto parts = api::readSecretName(text);
    if (!parts)
        return failure(parts);
    return TypedName(tx, caller, text.trimmed(), names).resolve(*parts);
}

Result<void> checkPathIsNoName(Transaction &tx, const domain::Caller &caller,
                               const SecretPlace &found)
{
    const domain::Location &target = found.place.location;
    if (found.wasSeen || !caller.holdsSomewhere(model::permissions::secretList))
        return {};
    const std::vector<PlacedSecret> matches = secretsNamedByPath(tx, caller, target);
    if (matches.empty())
        return {};
    const domain::Location &where = matches.front().place.location;
    QStringList place{u"the path "_s + core::quoted(where.effectiveRef)};
    if (where.clusterName)
        place.append(u"the store "_s + core::quoted(*where.clusterName));
    if (where.kvMount)
        place.append(u"the mount "_s + core::quoted(*where.kvMount));
    return failure(ErrorCode::InvalidTarget,
                   u"This request would create a new secret with the path %1. To change the "
                   "existing secret %2, use %3."_s.arg(
                       core::quoted(target.effectiveRef),
                       core::quoted(matches.front().details.secretName), core::enumeration(place)),
                   u"/target_secret_ref"_s);
}

} // namespace sb::services
