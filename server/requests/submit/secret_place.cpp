#include "server/requests/submit/secret_place.h"

#include "server/agents/store_link_repository.h"
#include "server/inventory/secret_identity_repository.h"
#include "server/locks/lock_repository.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/workflow_repository.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::Location;
using domain::placeIn;
using domain::ScopeTarget;
using storage::SecretContext;
using storage::StoreFacts;

namespace {

using Coverage = std::function<bool(const ScopeTarget &)>;

std::vector<domain::EnvironmentClaim> claimsAt(const ScopeTarget &bare,
                                               const SecretContext &context)
{
    return domain::claimsForStore(bare, context.claims, context.unknownNames);
}

Result<ScopeTarget> withOwner(const NamedSecret &named, ScopeTarget place,
                              const SecretContext &context)
{
    const auto claims = claimsAt(place, context);
    place.isOwned = domain::winningClaim(claims, place.location) != nullptr;
    auto owner = domain::completeProjectEnvironment(named.owner, place.location, claims);
    if (!owner)
        return failure(owner);
    const auto [project, environments] = context.projects.value(owner->projectId.value_or(QUuid()));
    if (owner->environment)
        owner->environment = domain::spelledAsStored(*owner->environment, environments.keys());
    if (const auto exists = domain::checkProjectEnvironment(*owner, project, environments.keys());
        !exists)
        return failure(exists);
    if (owner->environment) {
        const storage::EnvironmentFacts environment = environments.value(*owner->environment);
        owner->environmentType = environment.type;
        // An environment with targets accepts only the secrets that its targets claim. Otherwise a
        // requester could use the environment's grants and rules for any other secret.
        if (!place.isOwned && environment.hasTargets)
            return failure(ErrorCode::EnvironmentMismatch,
                           u"This secret does not belong to this environment."_s,
                           u"/environment"_s);
    }
    place.projectId = owner->projectId;
    place.environment = owner->environment;
    place.environmentType = owner->environmentType;
    return place;
}

/// Returns the places that a request for `bare` could refer to, and for which `isCovered` returns
/// true.
std::vector<ScopeTarget> coveredAt(const NamedSecret &named, const ScopeTarget &bare,
                                   const SecretContext &context, const Coverage &isCovered)
{
    domain::ProjectEnvironment owner = named.owner;
    if (owner.projectId && owner.environment) {
        const auto environments = context.projects.value(*owner.projectId).environments;
        if (environments.contains(*owner.environment))
            owner.environmentType = environments.value(*owner.environment).type;
    }
    auto places = domain::candidatePlaces(owner, bare.location, claimsAt(bare, context));
    for (ScopeTarget &place : places) {
        place.isDefaultMount = bare.isDefaultMount;
        if (place.location.clusterName == bare.location.clusterName) {
            place.storeId = bare.storeId;
            place.storeNames = bare.storeNames;
        }
    }
    std::erase_if(places, std::not_fn(isCovered));
    return places;
}

/// Like coveredAt, but ignores the request's project and environment if `withOwner` rejects them
/// for `bare`.
std::vector<ScopeTarget> requestableAt(const NamedSecret &named, const ScopeTarget &bare,
                                       const SecretContext &context, const Coverage &isCovered)
{
    if (withOwner(named, bare, context).has_value())
        return coveredAt(named, bare, context, isCovered);
    return coveredAt({}, bare, context, isCovered);
}

/// Returns the stores of the context in which the caller may request the secret.
std::vector<const StoreFacts *> coveredStores(const NamedSecret &named, const Location &sent,
                                              const SecretContext &context,
                                              const Coverage &isCovered)
{
    std::vector<const StoreFacts *> covered;
    for (const StoreFacts &store : context.stores) {
        if (!requestableAt(named, placeIn(store, sent), context, isCovered).empty())
            covered.push_back(&store);
    }
    return covered;
}

QStringList quotedNames(const std::vector<const StoreFacts *> &stores)
{
    constexpr qsizetype maxNamed = 20;
    QStringList names;
    for (const StoreFacts *store : stores) {
        if (!store->name.isEmpty())
            names.append(core::quoted(store->name));
    }
    names.sort();
    return names.mid(0, maxNamed);
}

domain::Holding holdingOf(const StoreFacts &store, const Location &sent,
                          const SecretContext &context)
{
    const auto mount = sent.kvMount ? sent.kvMount : store.defaultMount;
    auto holding = store.isListed ? domain::Holding::NeverHad : domain::Holding::NotKnown;
    for (const storage::NamesakeRow &row : context.rows) {
        const auto itsMount = row.kvMount ? row.kvMount : store.defaultMount;
        if (row.storeId != store.id || !row.wasSeen || (mount && itsMount && mount != itsMount))
            continue;
        if (row.isPresent && mount == itsMount)
            return domain::Holding::Has;
        holding = domain::Holding::NotKnown;
    }
    return holding;
}

domain::StoreCandidate candidateOf(const StoreFacts &store, const Location &sent,
                                   const SecretContext &context)
{
    return {.holding = holdingOf(store, sent, context),
            .isUsual = &store == &context.stores.front() && store.name.isEmpty()};
}

/// Chooses the store for a request that doesn't specify one. If there are several, only those in
/// which the caller may request the secret are considered, so the result reveals nothing about the
/// others.
Result<ScopeTarget> chosenPlace(const NamedSecret &named, const Location &sent,
                                const SecretContext &context, const Coverage &isCovered)
{
    const StoreFacts &oldest = context.stores.front();
    if (context.stores.size() == 1)
        return placeIn(oldest, sent);
    const auto covered = coveredStores(named, sent, context, isCovered);
    if (covered.empty())
        return failure(core::Error{.code = ErrorCode::MissingPermission});
    std::vector<domain::StoreCandidate> candidates;
    candidates.reserve(covered.size());
    for (const StoreFacts *store : covered) {
        candidates.push_back(candidateOf(*store, sent, context));
        // The caller's grants may cover the secret only under a store name or mount that `bare`
        // lacks. In that case, treat the holding as unknown, so that the choice doesn't reveal
        // whether this store has the secret.
        const ScopeTarget bare = placeIn(*store, sent);
        if (requestableAt(named, bare, context, isCovered).front().location != bare.location)
            candidates.back().holding = domain::Holding::NotKnown;
    }
    if (const auto chosen = domain::chooseStore(candidates))
        return placeIn(*covered[*chosen], sent);

    const QStringList names = quotedNames(covered);
    QStringList sentences{
        std::ranges::count(candidates, domain::Holding::Has, &domain::StoreCandidate::holding) > 1
            ? u"This secret exists in more than one store."_s
            : u"There is more than one store of this type."_s};
    if (!names.isEmpty())
        sentences.append(u"Specify the store: %1."_s.arg(core::alternatives(names)));
    if (std::ranges::any_of(covered, [](const StoreFacts *one) { return one->name.isEmpty(); }))
        sentences.append(u"To use the unnamed store, choose the secret from the list, or pass an "
                         u"empty --store to sbctl."_s);
    return failure(ErrorCode::ClusterAmbiguous, sentences.join(u' '), u"/cluster_name"_s);
}

/// Returns the stores or mounts of the places as `“eu” or “us”`.
QString candidatesIn(const std::vector<ScopeTarget> &places, std::optional<QString> Location::*part)
{
    constexpr qsizetype maxNamed = 20;
    QStringList names;
    for (const ScopeTarget &place : places) {
        if (const auto &name = place.location.*part)
            names.append(core::quoted(*name));
    }
    names.removeDuplicates();
    return core::alternatives(names.mid(0, maxNamed));
}

/// For an error that asks for a store or mount: adds the stores or mounts of `places` to each
/// detail, as suggestions.
core::Failure withCandidates(core::Error error, const std::vector<ScopeTarget> &places)
{
    for (core::ErrorDetail &fault : error.details) {
        const QString names =
            candidatesIn(places, fault.pointer == "/cluster_name"_L1 ? &Location::clusterName
                                                                     : &Location::kvMount);
        if (error.code == ErrorCode::ClusterAmbiguous && !names.isEmpty())
            fault.detail += u". Use "_s + names;
    }
    return failure(std::move(error));
}

/// The store and mount as determined by an earlier request or a signed order.
struct Given
{
    Location sent = {};
    std::optional<QUuid> storeId = {};
    /// The request must go to the store of the earlier request, but the earlier request has no
    /// store and names none.
    bool isLost = false;
    bool isNameOutdated = false;
};

Result<Given> givenFor(storage::Transaction &tx, const NamedSecret &named)
{
    Given given{.sent = named.location};
    if (named.wantsUnnamedStore && given.sent.clusterName)
        return failure(ErrorCode::InvalidValue, u"cannot be combined with “unnamed_store”"_s,
                       u"/cluster_name"_s);
    const QString &type = given.sent.providerType;
    if (const auto first = named.firstRequestId
                               ? storage::findFirstPlace(tx, *named.firstRequestId, type)
                               : std::nullopt) {
        if (!given.sent.kvMount)
            given.sent.kvMount = first->kvMount;
        if (!named.wantsUnnamedStore &&
            (!given.sent.clusterName || given.sent.clusterName == first->clusterName)) {
            if (first->isStoreForgotten)
                return failure(
                    ErrorCode::WrongState,
                    u"The earlier request's store has been forgotten. Create a new request."_s);
            given.storeId = first->storeId;
            given.sent.clusterName = first->clusterName;
            given.isNameOutdated = first->storeId && !first->isNameCurrent;
            given.isLost = named.needsFirstStore && !first->storeId && !first->clusterName;
        }
    }
    if (named.orderAgentId) {
        for (const auto &store : storage::store_links::listServed(tx, *named.orderAgentId, type)) {
            if (store.reportedName == named.location.clusterName.value_or(QString()))
                given.storeId = store.storeId;
        }
    }
    return given;
}

/// Returns the store and mount of the request, without an owner.
Result<ScopeTarget> barePlace(const NamedSecret &named, const Given &given,
                              const SecretContext &context, const Coverage &isCovered)
{
    if (context.resolvedStore)
        return placeIn(*context.resolvedStore, given.sent);
    if (given.sent.clusterName || context.stores.empty())
        return ScopeTarget{.location = given.sent};
    if (given.isLost)
        return failure(
            ErrorCode::ClusterAmbiguous,
            u"The earlier request cannot be undone or repeated because it did not specify a store, "
            u"and the store it used is unknown. Create a new request."_s);
    return chosenPlace(named, given.sent, context, isCovered);
}

/// Returns true if the request asks for the unnamed store and must be refused because there is
/// none. Scripts may pass an empty variable as the store name, so an empty name can still resolve
/// to a named store. That only happens if the store is the only one of its type, and the type has
/// never had an unnamed store.
bool missesUnnamedStore(storage::Transaction &tx, const NamedSecret &named,
                        const SecretContext &context)
{
    return named.wantsUnnamedStore && !context.resolvedStore &&
           (context.stores.size() > 1 ||
            storage::store_links::findHolder(tx, named.location.providerType, u""_s).has_value());
}

void addRow(SecretPlace &found, const SecretContext &context)
{
    const ScopeTarget &place = found.place;
    for (const storage::NamesakeRow &row : context.rows) {
        if (row.storeId != place.storeId ||
            row.clusterName != place.location.clusterName.value_or(QString()))
            continue;
        if (row.kvMount == place.location.kvMount) {
            found.secretId = row.id;
            found.wasSeen = row.wasSeen;
        } else if (!row.kvMount) {
            found.hasProvisionalRows = true;
        }
    }
}

} // namespace

std::vector<PlaceInStore> placesInStores(storage::Transaction &tx, const Location &sent,
                                         const std::optional<QUuid> &onlyStore)
{
    SecretContext context = storage::findSecretContext(tx, sent, onlyStore, std::nullopt);
    if (context.resolvedStore)
        context.stores = {*context.resolvedStore};
    std::vector<PlaceInStore> places;
    places.reserve(context.stores.size());
    for (const StoreFacts &store : context.stores) {
        const Coverage isAny = [](const ScopeTarget &) { return true; };
        SecretPlace found{.place = coveredAt({}, placeIn(store, sent), context, isAny).front()};
        addRow(found, context);
        places.push_back({.place = std::move(found.place),
                          .candidate = candidateOf(store, sent, context),
                          .isOnlyOfType = context.stores.size() == 1,
                          .secretId = found.secretId,
                          .wasSeen = found.wasSeen});
    }
    return places;
}

bool missesStoreNameOfRule(storage::Transaction &tx, const NamedSecret &named,
                           const ScopeTarget &bare, const SecretContext &context)
{
    if (!bare.storeId || bare.location.clusterName || context.unknownNames.isEmpty())
        return false;
    if (domain::missesTarget(bare, claimsAt(bare, context), context.unknownNames))
        return true;
    auto place = withOwner(named, bare, context);
    if (!place)
        return false;
    place->storeNames += context.unknownNames;
    auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, *place);
    const auto policy =
        domain::resolvePolicy(std::move(policies), workflows, *place, named.type).policy;
    return policy && domain::missesStoreNameOfPolicy(bare, *policy);
}

Result<SecretPlace> findPlace(storage::Transaction &tx, const NamedSecret &named,
                              const std::function<bool(const ScopeTarget &)> &isCovered)
{
    const auto given = givenFor(tx, named);
    if (!given)
        return failure(given);
    Location asked = given->sent;
    if (named.wantsUnnamedStore)
        asked.clusterName = u""_s;
    const SecretContext context =
        storage::findSecretContext(tx, asked, given->storeId, named.owner.projectId);
    const auto bare = barePlace(named, *given, context, isCovered);
    if (!bare)
        return failure(bare);
    auto target = withOwner(named, *bare, context);
    const auto places =
        target ? std::vector<ScopeTarget>() : coveredAt(named, *bare, context, isCovered);
    if (target ? !isCovered(*target) : places.empty())
        return failure(core::Error{.code = ErrorCode::MissingPermission});
    if (missesUnnamedStore(tx, named, context))
        return failure(ErrorCode::ClusterAmbiguous,
                       u"There is no unnamed store of this type. Specify the store."_s,
                       u"/cluster_name"_s);
    if (missesStoreNameOfRule(tx, named, *bare, context))
        return failure(ErrorCode::ClusterAmbiguous,
                       u"A policy or target for this secret refers to a store that does not exist, "
                       u"and this request's store has no name. An administrator must give the "
                       u"store that name with “sbctl store rename” or correct the rule."_s,
                       u"/cluster_name"_s);
    if (!target)
        return withCandidates(target.error(), places);
    SecretPlace found{.place = std::move(*target),
                      .hasInspector = context.hasInspector,
                      .isNameOutdated = given->isNameOutdated};
    if (context.hasLocks)
        found.locks = storage::locks::listAt(tx, found.place.storeId, found.place.location);
    found.isLocked = domain::lockingAgentOf(found.locks).has_value();
    if (!found.place.storeId)
        found.otherStores = quotedNames(coveredStores(named, given->sent, context, isCovered));
    addRow(found, context);
    return found;
}

QUuid secretAt(storage::Transaction &tx, const SecretPlace &found)
{
    // A limit for `completePlaces` that is higher than the number of rows any one path has.
    constexpr int allRows = 1000;
    const Location &location = found.place.location;
    const bool hasMoved = found.hasProvisionalRows && storage::secret_identity::completePlaces(
                                                          tx, location.effectiveRef, allRows) > 0;
    return found.secretId && !hasMoved
               ? *found.secretId
               : storage::secret_identity::findOrAdd(tx, found.place.storeId, location);
}

} // namespace sb::services
