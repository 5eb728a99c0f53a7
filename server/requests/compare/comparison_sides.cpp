#include "server/requests/compare/comparison_sides.h"

#include "server/projects/environment_repository.h"
#include "server/requests/compare/comparison_repository.h"
#include "server/requests/submit/name_resolution.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/quoted_list.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ScopeTarget;
using storage::Transaction;

namespace {

class SideResolver
{
public:
    SideResolver(Transaction &tx, const domain::Caller &caller, const api::SecretNames &names)
        : m_tx(tx), m_caller(caller), m_names(names)
    {}

    Result<ComparisonSide> resolve(const QString &text) const
    {
        auto parts = api::readSecretName(text);
        if (!parts)
            return failure(parts);
        const bool hasStar = text.endsWith(u'*');
        if (!hasStar && !parts->path.isEmpty() && !parts->path.endsWith(u'/'))
            return secretNamed(text);
        if (hasStar)
            parts->path.chop(1);
        const auto stores = m_names.storesOf(*parts);
        if (!stores)
            return failure(stores);
        const std::vector<PlaceInStore> places = folderPlaces(*parts, *stores, hasStar);
        if (!places.empty())
            return folderAmong(places, text);
        // Other stores allow a star in a secret's name.
        return hasStar ? secretNamed(text) : unlistable(text);
    }

private:
    bool mayList(const ScopeTarget &place) const
    {
        return domain::holdsFor(m_caller, model::permissions::secretList, place);
    }

    static core::Failure unlistable(const QString &text)
    {
        return failure(ErrorCode::NotFound,
                       u"%1 does not exist, or you don't have permission to list it."_s.arg(
                           core::quoted(text)));
    }

    Result<ComparisonSide> secretNamed(const QString &text) const
    {
        auto secret = resolveSecretName(m_tx, m_caller, m_names, text);
        if (!secret && secret.error().code == ErrorCode::ClusterAmbiguous)
            secret.error().message += u" If it's a folder, end its name with a slash."_s;
        if (!secret)
            return failure(secret);
        const api::Location &location = secret->location;
        const auto [store, claims] = storage::findStoreAndClaims(m_tx, location, std::nullopt);
        if (!store)
            return unlistable(text);
        ComparisonSide side{.name = secret->secretName,
                            .place = domain::claimedPlace(placeIn(*store, location), claims)};
        if (!mayList(side.place))
            return unlistable(text);
        if (api::factsOf(location.providerType).createsDatabaseUsers)
            return failure(ErrorCode::InvalidTarget, u"Database roles can't be compared."_s);
        if (secret->state == api::SecretState::Present)
            side.paths.append(u""_s);
        else if (const QString fault =
                     validateComparedName(location.providerType, location.effectiveRef);
                 !fault.isEmpty())
            return failure(ErrorCode::InvalidTarget,
                           u"%1 is not a valid secret name. %2"_s.arg(core::quoted(text), fault));
        return side;
    }

    /// Returns where the folder would be in each store that can have it, if the caller may list it.
    std::vector<PlaceInStore> folderPlaces(const api::NameParts &parts,
                                           const std::vector<api::NamedStore> &stores,
                                           bool hasStar) const
    {
        std::set<QString> types;
        for (const api::NamedStore &store : stores) {
            const QString &type = store.providerType;
            const api::ProviderType &facts = api::factsOf(type);
            if ((hasStar ? !facts.hasFolders && facts.hasValueKey : facts.hasFolders) &&
                (!parts.mount || api::hasMounts(type)) &&
                validateComparedName(type, parts.path + u'x').isEmpty())
                types.insert(type);
        }
        const auto onlyStore = stores.size() == 1 ? std::optional(stores.front().id) : std::nullopt;
        std::vector<PlaceInStore> places;
        for (const QString &type : types)
            places.append_range(placesInStores(m_tx,
                                               {.providerType = type,
                                                .kvMount = parts.mount,
                                                .effectiveRef = api::foldedName(type, parts.path)},
                                               onlyStore));
        std::erase_if(places, [&](const PlaceInStore &one) {
            return !mayList(one.place) ||
                   !std::ranges::contains(stores, one.place.storeId.value(), &api::NamedStore::id);
        });
        return places;
    }

    /// Chooses the store by the same rules as for a secret.
    Result<ComparisonSide> folderAmong(const std::vector<PlaceInStore> &places,
                                       const QString &text) const
    {
        const auto folders = storage::comparisons::listFolders(
            m_tx, std::ranges::to<std::vector>(std::views::transform(places, &PlaceInStore::place)),
            maxComparedSecrets + 1);
        std::vector<domain::TypedCandidate> candidates;
        for (const auto &[one, folder] : std::views::zip(places, folders))
            candidates.push_back(
                {.providerType = one.place.location.providerType,
                 .store = {folder.refs.isEmpty() ? one.candidate.holding : domain::Holding::Has},
                 .isOnlyOfType = one.isOnlyOfType,
                 .isClaimed = one.place.isOwned});
        const auto chosen = places.size() == 1 ? std::optional<std::size_t>(0)
                                               : domain::chooseStoreOfAnyType(candidates);
        if (!chosen)
            return failure(
                ErrorCode::ClusterAmbiguous,
                (std::ranges::all_of(folders, &QStringList::isEmpty, &storage::FolderContents::refs)
                     ? u"There are no known secrets in %1. Check its name. If it's new, "
                       u"start its name with the store, as in “STORE:PATH”."_s
                     : u"The folder %1 could be in more than one store. Start its name "
                       u"with the store, as in “STORE:PATH”."_s)
                    .arg(core::quoted(text)));
        const auto &[refs, isDiscovered] = folders.at(*chosen);
        if (refs.size() > maxComparedSecrets)
            return tooManySecretsToCompare();
        const ScopeTarget &place = places.at(*chosen).place;
        ComparisonSide side{.name = m_names.nameOf(place.location) +
                                    (text.endsWith(u'*') ? u"*"_s : QString()),
                            .place = place,
                            .isFolder = true,
                            .isDiscovered = isDiscovered};
        const auto claims = storage::environments::listClaimsOn(m_tx, refs);
        for (const QString &ref : refs) {
            const QString path = ref.sliced(place.location.effectiveRef.size());
            if (mayList(domain::claimedPlace(side.placeAt(path), claims)))
                side.paths.append(path);
        }
        return side;
    }

    Transaction &m_tx;
    const domain::Caller &m_caller;
    const api::SecretNames &m_names;
};

bool doSidesOverlap(const ComparisonSide &left, const ComparisonSide &right)
{
    const api::Location &one = left.place.location;
    const api::Location &other = right.place.location;
    if (left.place.storeId != right.place.storeId || one.kvMount != other.kvMount)
        return false;
    return left.isFolder ? one.effectiveRef.startsWith(other.effectiveRef) ||
                               other.effectiveRef.startsWith(one.effectiveRef)
                         : one.effectiveRef == other.effectiveRef;
}

} // namespace

QString validateComparedName(const QString &providerType, const QString &ref)
{
    const auto location = domain::locationOf({.providerType = providerType, .secretRef = ref});
    if (location)
        return api::validateStoreName(providerType, ref);
    const QString &fault = location.error().details.front().detail;
    return fault.front().isLower() ? u"The name %1."_s.arg(fault) : fault;
}

core::Failure tooManySecretsToCompare()
{
    return failure(ErrorCode::InvalidTarget,
                   u"These folders have more than %1 different secret names. Compare their "
                   u"subfolders instead."_s.arg(maxComparedSecrets));
}

Result<std::pair<ComparisonSide, ComparisonSide>> resolveSides(Transaction &tx,
                                                               const domain::Caller &caller,
                                                               const api::SecretNames &names,
                                                               const api::ComparisonInput &input)
{
    const SideResolver resolver(tx, caller, names);
    auto left = resolver.resolve(input.left.trimmed());
    if (!left)
        return failure(left);
    auto right = resolver.resolve(input.right.trimmed());
    if (!right)
        return failure(right);
    const QString both = core::quotedList({left->name, right->name});
    if (left->isFolder != right->isFolder)
        return failure(ErrorCode::InvalidTarget,
                       u"%1 is a folder, but %2 is not. Compare two secrets or two folders."_s.arg(
                           core::quoted((left->isFolder ? left : right)->name),
                           core::quoted((left->isFolder ? right : left)->name)));
    if (doSidesOverlap(*left, *right))
        return failure(ErrorCode::InvalidTarget,
                       (left->isFolder ? u"%1 overlap. Specify two separate folders."_s
                                       : u"%1 are the same secret."_s)
                           .arg(both));
    if (left->paths.isEmpty() && right->paths.isEmpty())
        return failure(ErrorCode::NotFound,
                       (left->isFolder ? u"There are no known secrets in %1."_s
                                       : u"%1 are not known secrets. To compare folders, end their "
                                         u"names with a slash."_s)
                           .arg(both));
    return std::pair(std::move(*left), std::move(*right));
}

} // namespace sb::services
