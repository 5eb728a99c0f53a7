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

/// Returns the place with the project and environment whose target covers it, if any.
Result<ScopeTarget> withOwner(const ScopeTarget &bare, const SecretContext &context)
{
    const auto claims = claimsAt(bare, context);
    if (const auto clear = domain::checkUnambiguous(bare.location, claims); !clear)
        return failure(clear);
    return domain::claimedPlace(bare, claims);
}

/// Returns the places that a request for `bare` could refer to, and for which `isCovered` returns
/// true.
std::vector<ScopeTarget> coveredAt(const ScopeTarget &bare, const SecretContext &context,
                                   const Coverage &isCovered)
{
    auto places = domain::candidatePlaces(bare.location, claimsAt(bare, context));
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
    const auto covered = coveredStores(sent, context, isCovered);
    if (covered.empty())
        return notCovered(named.owner, sent, context, isCovered);
    std::vector<domain::StoreCandidate> candidates;
    candidates.reserve(covered.size());
    for (const StoreFacts *store : covered) {
        candidates.push_back(candidateOf(*store, sent, context));
        // The caller's grants may cover the secret only under a store name or mount that `bare`
        // lacks. In that case, treat the holding as unknown, so that the choice doesn't reveal
        // whether this store has the secret.
        const ScopeTarget bare = placeIn(*store, sent);
        if (coveredAt(bare, context, isCovered).front().location != bare.location)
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
        SecretPlace found{.place = coveredAt(placeIn(store, sent), context, isAny).front()};
        addRow(found, context);
        places.push_back({.place = std::move(found.place),
                          .candidate = candidateOf(store, sent, context),
                          .isOnlyOfType = context.stores.size() == 1,
                          .secretId = found.secretId,
                          .wasSeen = found.wasSeen});
    }
    return places;
}

bool missesStoreNameOfRule(storage::Transaction &tx, const ScopeTarget &place,
                           api::RequestType type, const SecretContext &context)
{
    if (!place.storeId || place.location.clusterName || context.unknownNames.isEmpty())
        return false;
    if (domain::missesTarget(place, claimsAt(place, context), context.unknownNames))
        return true;
    auto named = withOwner(place, context);
    if (!named)
        return false;
    named->storeNames += context.unknownNames;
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
    const auto places = target ? std::vector<ScopeTarget>() : coveredAt(*bare, context, isCovered);
    if (target ? !isCovered(*target) : places.empty())
        return notCovered(named.owner, given->sent, context, isCovered);
    if (missesUnnamedStore(tx, named, context))
        return failure(ErrorCode::ClusterAmbiguous,
                       u"There is no unnamed store of this type. Specify the store."_s,
                       u"/cluster_name"_s);
    if (missesStoreNameOfRule(tx, *bare, named.type, context))
        return failure(ErrorCode::ClusterAmbiguous,
                       u"A policy or target for this secret refers to a store that does not exist, "
                       u"and this request's store has no name. An administrator must give the "
                       u"store that name with “sbctl store rename” or correct the rule."_s,
                       u"/cluster_name"_s);
    if (!target)
        return withCandidates(target.error(), places);
    if (const auto expected = domain::checkExpectedOwner(named.owner, *target); !expected)
        return failure(expected);
    if (target->isOwned && !context.projects.value(target->projectId.value()).isActive)
        return failure(ErrorCode::InvalidValue,
                       u"This secret's project is archived. Ask an administrator to restore it."_s,
                       u"/project_id"_s);
    SecretPlace found{.place = std::move(*target),
                      .hasInspector = context.hasInspector,
                      .isNameOutdated = given->isNameOutdated};
    if (context.hasLocks)
        found.locks = storage::locks::listAt(tx, found.place.storeId, found.place.location);
    found.isLocked = domain::lockingAgentOf(found.locks).has_value();
    if (!found.place.storeId)
        found.otherStores = quotedNames(coveredStores(given->sent, context, isCovered));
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
