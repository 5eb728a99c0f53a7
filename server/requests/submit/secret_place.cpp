#include "server/requests/submit/secret_place.h"

#include "server/agents/store_link_repository.h"
#include "server/inventory/secret_identity_repository.h"
#include "server/locks/lock_repository.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/workflow_repository.h"
#include "shared/api/provider_types.h"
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

/// Returns the names of nonexistent stores whose rules may be meant for the store of `place`.
QStringList unknownNamesFor(const ScopeTarget &place, const SecretContext &context)
{
    const QString name = place.location.clusterName.value_or(QString());
    QStringList names = api::isDefaultStore(name) ? context.unknownNames : QStringList();
    names.removeAll(name);
    return names;
}

std::vector<ScopeTarget> missedTargetsAt(const ScopeTarget &bare, const SecretContext &context)
{
    return domain::placesOfMissedTargets(bare, context.claims, unknownNamesFor(bare, context));
}

/// Returns the place with the project and environment whose target covers it, if any.
Result<ScopeTarget> withOwner(const ScopeTarget &bare, const SecretContext &context)
{
    if (const auto clear = domain::checkUnambiguous(bare.location, context.claims); !clear)
        return failure(clear);
    return domain::claimedPlace(bare, context.claims);
}

/// Returns the places that a request for `bare` could refer to, and for which `isCovered` returns
/// true.
std::vector<ScopeTarget> coveredAt(const ScopeTarget &bare, const SecretContext &context,
                                   const Coverage &isCovered)
{
    auto places = domain::candidatePlaces(bare.location, context.claims);
    for (ScopeTarget &place : places) {
        place.isDefaultMount = bare.isDefaultMount;
        place.storeId = bare.storeId;
        place.storeNames = bare.storeNames;
    }
    places.append_range(missedTargetsAt(bare, context));
    std::erase_if(places, std::not_fn(isCovered));
    return places;
}

/// Returns the error for a caller who may not request the secret. If their grants would cover it in
/// the project and environment that they expect, it's probably missing from the targets. The result
/// doesn't depend on where the secret really belongs.
core::Failure notCovered(const domain::ProjectEnvironment &expected, const Location &sent,
                         const SecretContext &context, const Coverage &isCovered)
{
    const auto types =
        context.projects.value(expected.projectId.value_or(QUuid())).environmentTypes;
    const auto wouldBeCovered = [&](ScopeTarget place) {
        place.projectId = expected.projectId;
        place.environment = expected.environment;
        place.isOwned = true;
        if (expected.environment && types.contains(*expected.environment))
            place.environmentType = types.value(*expected.environment);
        return isCovered(place);
    };
    const auto isInStore = [&](const StoreFacts &store) {
        return wouldBeCovered(placeIn(store, sent));
    };
    const bool isExpectedCovered = (expected.projectId || expected.environment) &&
                                   (context.resolvedStore ? isInStore(*context.resolvedStore)
                                    : sent.clusterName || context.stores.empty()
                                        ? wouldBeCovered({.location = sent})
                                        : std::ranges::any_of(context.stores, isInStore));
    return isExpectedCovered ? domain::notInTargets(expected)
                             : failure(core::Error{.code = ErrorCode::MissingPermission});
}

/// Returns the stores of the context in which the caller may request the secret.
std::vector<const StoreFacts *> coveredStores(const Location &sent, const SecretContext &context,
                                              const Coverage &isCovered)
{
    std::vector<const StoreFacts *> covered;
    for (const StoreFacts &store : context.stores) {
        if (!coveredAt(placeIn(store, sent), context, isCovered).empty())
            covered.push_back(&store);
    }
    return covered;
}

QStringList quotedNames(const std::vector<const StoreFacts *> &stores)
{
    constexpr qsizetype maxNamed = 20;
    QStringList names;
    for (const StoreFacts *store : stores)
        names.append(core::quoted(store->name));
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

/// Chooses the store for a request that doesn't specify one. If there are several, only those in
/// which the caller may request the secret are considered, so the result reveals nothing about the
/// others.
Result<ScopeTarget> chosenPlace(const NamedSecret &named, const Location &sent,
                                const SecretContext &context, const Coverage &isCovered)
{
    if (context.stores.size() == 1)
        return placeIn(context.stores.front(), sent);
    const auto covered = coveredStores(sent, context, isCovered);
    if (covered.empty())
        return notCovered(named.owner, sent, context, isCovered);
    std::vector<domain::StoreCandidate> candidates;
    candidates.reserve(covered.size());
    for (const StoreFacts *store : covered) {
        candidates.push_back({.holding = holdingOf(*store, sent, context)});
        // The caller's grants may cover the secret only under a store name or mount that `bare`
        // lacks. In that case, treat the holding as unknown, so that the choice doesn't reveal
        // whether this store has the secret.
        const ScopeTarget bare = placeIn(*store, sent);
        if (coveredAt(bare, context, isCovered).front().location != bare.location)
            candidates.back().holding = domain::Holding::NotKnown;
    }
    if (const auto chosen = domain::chooseStore(candidates))
        return placeIn(*covered[*chosen], sent);

    const QString why =
        std::ranges::count(candidates, domain::Holding::Has, &domain::StoreCandidate::holding) > 1
            ? u"This secret exists in more than one store."_s
            : u"There is more than one store of this type."_s;
    return failure(
        ErrorCode::ClusterAmbiguous,
        u"%1 Specify the store: %2."_s.arg(why, core::alternatives(quotedNames(covered))),
        u"/cluster_name"_s);
}

/// For an error that asks for a mount: adds the mounts of `places` to each detail, as suggestions.
core::Failure withCandidates(core::Error error, const std::vector<ScopeTarget> &places)
{
    constexpr qsizetype maxNamed = 20;
    QStringList mounts;
    for (const ScopeTarget &place : places) {
        if (place.location.kvMount)
            mounts.append(core::quoted(*place.location.kvMount));
    }
    mounts.removeDuplicates();
    for (core::ErrorDetail &fault : error.details) {
        if (!mounts.isEmpty())
            fault.detail += u". Use "_s + core::alternatives(mounts.mid(0, maxNamed));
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
    if (given.isLost && !given.storeId)
        return failure(
            ErrorCode::ClusterAmbiguous,
            u"The earlier request cannot be undone or repeated because it did not specify a store, "
            u"and the store it used is unknown. Create a new request."_s);
    if (context.resolvedStore)
        return placeIn(*context.resolvedStore, given.sent);
    if (!context.missingStore)
        return chosenPlace(named, given.sent, context, isCovered);
    ScopeTarget place{.location = given.sent, .storeNames = {*context.missingStore}};
    place.location.clusterName = context.missingStore;
    return place;
}

/// Returns true if the request has an empty store name and must be refused because no store has
/// that alias. Scripts may pass an empty variable as the store name, so it still means the only
/// store of a type that has never had a store `default`.
bool missesUnnamedStore(storage::Transaction &tx, const NamedSecret &named,
                        const SecretContext &context)
{
    return named.wantsUnnamedStore && !context.resolvedStore &&
           (context.stores.size() > 1 ||
            storage::store_links::findHolder(tx, named.location.providerType, u""_s).has_value());
}

/// Returns true if the rule for `place` depends on a default mount that no agent has reported yet.
bool dependsOnMount(storage::Transaction &tx, ScopeTarget place, api::RequestType type)
{
    if (place.location.kvMount || !api::hasMounts(place.location.providerType))
        return false;
    const auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, place);
    place.isDefaultMount = true;
    for (const api::Policy &policy : policies) {
        if (!policy.selector.contains(domain::mountKey))
            continue;
        place.location.kvMount = policy.selector.at(domain::mountKey);
        const auto winner = domain::resolvePolicy(policies, workflows, place, type).policy;
        if (winner && winner->id == policy.id)
            return true;
    }
    return false;
}

/// Returns the value of SecretPlace::storeRefusal.
std::optional<core::Error> storeRefusalAt(storage::Transaction &tx, const NamedSecret &named,
                                          const ScopeTarget &place, const SecretContext &context,
                                          const Coverage &isCovered)
{
    if (context.missingStore && !context.mayAddStore) {
        const QStringList choices = quotedNames(coveredStores(named.location, context, isCovered));
        const QString advice = choices.isEmpty()
                                   ? u"Check the name, or start an agent for that store first."_s
                                   : u"Use %1."_s.arg(core::alternatives(choices));
        return failure(ErrorCode::InvalidTarget,
                       u"Unknown store %1. %2"_s.arg(core::quoted(*context.missingStore), advice),
                       u"/cluster_name"_s)
            .error();
    }
    if ((context.missingStore || context.awaitsAgent) && dependsOnMount(tx, place, named.type))
        return failure(
                   ErrorCode::ClusterAmbiguous,
                   u"This secret's rule depends on its mount, and the store has no agent yet to report a default. Specify the mount."_s,
                   u"/target_provider_config/kvMount"_s)
            .error();
    return std::nullopt;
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
        SecretPlace found{.place = coveredAt(placeIn(store, sent), context, isAny).front()};
        addRow(found, context);
        places.push_back({.place = std::move(found.place),
                          .candidate = {.holding = holdingOf(store, sent, context)},
                          .isOnlyOfType = context.stores.size() == 1,
                          .secretId = found.secretId,
                          .wasSeen = found.wasSeen});
    }
    return places;
}

bool missesStoreNameOfRule(storage::Transaction &tx, const ScopeTarget &place,
                           api::RequestType type, const SecretContext &context)
{
    const QStringList unknownNames = unknownNamesFor(place, context);
    if (unknownNames.isEmpty())
        return false;
    if (!missedTargetsAt(place, context).empty())
        return true;
    auto named = withOwner(place, context);
    if (!named)
        return false;
    // Rules only look at `storeNames` if the place has a store, which may not have been added yet.
    named->storeId = place.storeId.value_or(QUuid());
    named->storeNames += unknownNames;
    auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, *named);
    const auto policy = domain::resolvePolicy(std::move(policies), workflows, *named, type).policy;
    return policy && domain::missesStoreNameOfPolicy(place, *policy);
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
    auto target = withOwner(*bare, context);
    const auto places = coveredAt(*bare, context, isCovered);
    if (places.empty())
        return notCovered(named.owner, given->sent, context, isCovered);
    if (missesUnnamedStore(tx, named, context))
        return failure(
            ErrorCode::ClusterAmbiguous,
            u"An empty store name means the store “default”, which does not exist for this type. Specify the store."_s,
            u"/cluster_name"_s);
    if (missesStoreNameOfRule(tx, *bare, named.type, context))
        return failure(
            ErrorCode::ClusterAmbiguous,
            u"A policy or target for this secret refers to a store that does not exist, "
            u"and may be meant for the store %1. Specify another store, or ask an administrator "
            u"to correct the rule or run “sbctl store rename”."_s.arg(
                core::quoted(bare->location.clusterName.value())),
            u"/cluster_name"_s);
    if (!target)
        return withCandidates(target.error(), places);
    if (const auto expected = domain::checkExpectedOwner(named.owner, *target); !expected)
        return failure(expected);
    if (target->isOwned && !context.projects.value(target->projectId.value()).isActive)
        return failure(ErrorCode::InvalidValue,
                       u"This secret's project is archived. Ask an administrator to restore it."_s,
                       u"/project_id"_s);
    SecretPlace found{.place = std::move(*target), .hasInspector = context.hasInspector};
    if (context.hasLocks)
        found.locks = storage::locks::listAt(tx, found.place.storeId, found.place.location);
    found.isLocked = domain::lockingAgentOf(found.locks).has_value();
    found.storeRefusal = storeRefusalAt(tx, named, found.place, context, isCovered);
    addRow(found, context);
    return found;
}

bool mayBeLockedSecret(storage::Transaction &tx, const Location &sent,
                       const std::function<bool(const ScopeTarget &)> &isCovered)
{
    SecretContext context = storage::findSecretContext(tx, sent, std::nullopt, std::nullopt);
    if (context.resolvedStore)
        context.stores = {*context.resolvedStore};
    const auto locksIt = [&](const StoreFacts *store) {
        return (context.resolvedStore || store->names.contains(QString())) &&
               domain::lockingAgentOf(
                   storage::locks::listAt(tx, store->id, placeIn(*store, sent).location))
                   .has_value();
    };
    return context.hasLocks &&
           std::ranges::any_of(coveredStores(sent, context, isCovered), locksIt);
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
