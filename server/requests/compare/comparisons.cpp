#include "server/requests/compare/comparisons.h"

#include "server/inventory/automatic_discovery.h"
#include "server/locks/lock_repository.h"
#include "server/projects/environment_repository.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/compare/comparison_repository.h"
#include "server/requests/compare/comparison_sides.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <ranges>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ComparedSecret;
using domain::ScopeTarget;
using storage::Transaction;

namespace {

static_assert(2 * maxComparedSecrets <= maxSecretsToReread);

/// Limits the size of a response. Counts both sides.
constexpr std::int64_t maxComparedKeys = 20'000;

/// What a comparison covers. The secrets don't have their keys and values yet.
struct ComparisonPlan
{
    ComparisonSide left = {};
    ComparisonSide right = {};
    std::vector<domain::SecretPair> pairs = {};

    [[nodiscard]] std::vector<ComparedSecret *> secrets()
    {
        std::vector<ComparedSecret *> all;
        for (domain::SecretPair &pair : pairs)
            all.insert(all.end(), {&pair.left, &pair.right});
        return all;
    }
};

std::vector<ScopeTarget> placesOfCompared(const std::vector<ComparedSecret *> &secrets)
{
    std::vector<ScopeTarget> places;
    places.reserve(secrets.size());
    for (const ComparedSecret *secret : secrets)
        places.push_back(secret->current.place);
    return places;
}

bool mayListCompared(const domain::Caller &caller, const ComparedSecret &secret)
{
    return domain::holdsFor(caller, model::permissions::secretList, secret.current.place);
}

/// Returns the secret at `ownPath`, or else the one that copying `otherPath` would create.
ComparedSecret secretOnSide(const ComparisonSide &side, const std::optional<QString> &ownPath,
                            QString otherPath, const api::SecretNames &names)
{
    const QString &type = side.place.location.providerType;
    if (!api::validateStoreName(type, side.place.location.effectiveRef + u'_').isEmpty())
        otherPath.replace(u'_', u'-');
    const ScopeTarget place = side.placeAt(ownPath.value_or(api::foldedName(type, otherPath)));
    return {.name = names.nameOf(place.location),
            .current = {.place = place},
            .isImpossible =
                !ownPath && !validateComparedName(type, place.location.effectiveRef).isEmpty()};
}

Result<ComparisonPlan> planComparison(Transaction &tx, const domain::Caller &caller,
                                      const api::ComparisonInput &input, core::Timestamp since)
{
    const api::SecretNames names = storage::secret_names::load(tx);
    const auto sides = resolveSides(tx, caller, names, input);
    if (!sides)
        return failure(sides);
    ComparisonPlan plan{.left = sides->first, .right = sides->second};
    const auto pathPairs = domain::pairPaths(plan.left.paths, plan.right.paths);
    if (std::ssize(pathPairs) > maxComparedSecrets)
        return tooManySecretsToCompare();
    for (const domain::PathPair &paths : pathPairs)
        plan.pairs.push_back({.path = paths.path(),
                              .left = secretOnSide(plan.left, paths.left, paths.path(), names),
                              .right = secretOnSide(plan.right, paths.right, paths.path(), names)});

    const auto secrets = plan.secrets();
    const auto places = placesOfCompared(secrets);
    QStringList refs;
    for (const ScopeTarget &place : places)
        refs.append(place.location.effectiveRef);
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    const auto allLocks = storage::locks::listAtEach(tx, places);
    const auto lookups = storage::comparisons::findLookups(tx, places, since);
    std::int64_t keyCount = 0;
    for (const auto &[secret, locks, lookup] : std::views::zip(secrets, allLocks, lookups)) {
        secret->current.place = domain::claimedPlace(secret->current.place, claims);
        // Nothing about a secret that the caller may not list must affect the result.
        if (secret->isImpossible || !mayListCompared(caller, *secret))
            continue;
        secret->isLocked = domain::lockingAgentOf(locks).has_value();
        secret->lookup = lookup;
        keyCount += lookup.keyCount;
    }
    if (keyCount > maxComparedKeys)
        return failure(ErrorCode::InvalidTarget,
                       u"These folders have more than 20,000 keys in total. Compare their "
                       u"subfolders instead."_s);
    return plan;
}

/// Also asks for the secrets that only the other side is known to have, because someone may have
/// created them since the last discovery.
Result<std::vector<AuditEvent>> askAgents(Transaction &tx, const domain::Caller &caller,
                                          ComparisonPlan &plan, core::Timestamp now)
{
    QSet<QUuid> ids;
    std::vector<ScopeTarget> withoutRow;
    for (const ComparedSecret *secret : plan.secrets()) {
        if (secret->lookup.secretId)
            ids.insert(*secret->lookup.secretId);
        else if (secret->lookup.hasInspector && !secret->isLocked)
            withoutRow.push_back(secret->current.place);
    }
    if (!withoutRow.empty()) {
        storage::comparisons::addRows(tx, withoutRow);
        for (const auto &lookup : storage::comparisons::findLookups(tx, withoutRow, now)) {
            if (lookup.secretId)
                ids.insert(*lookup.secretId);
        }
    }
    return askForValues(tx, caller, ids);
}

AuditEvent comparisonEvent(const ComparisonPlan &plan)
{
    return {.action = u"secret.compare"_s,
            .resource = u"store:"_s + core::toText(plan.left.place.storeId.value()),
            .metadata = {{u"left"_s, plan.left.name}, {u"right"_s, plan.right.name}}};
}

void loadCompared(Transaction &tx, const PlainSettings &plainSettings, ComparisonPlan &plan)
{
    QSet<QUuid> ids;
    std::vector<ComparedSecret *> withoutRow;
    for (ComparedSecret *secret : plan.secrets()) {
        if (secret->lookup.secretId)
            ids.insert(*secret->lookup.secretId);
        else
            withoutRow.push_back(secret);
    }
    auto places = placesOfCompared(withoutRow);
    const auto lists = plainKeysAt(tx, places);
    for (const auto &[secret, list] : std::views::zip(withoutRow, lists))
        secret->current.plainKeys = list;
    const auto loaded = plainSettings.load(tx, ids);
    for (ComparedSecret *secret : plan.secrets()) {
        if (secret->lookup.secretId)
            secret->current = loaded.value(*secret->lookup.secretId, secret->current);
    }
}

api::Comparison comparisonFor(const ComparisonPlan &plan)
{
    QStringList undiscovered;
    for (const ComparisonSide *side : {&plan.left, &plan.right}) {
        if (!side->isDiscovered)
            undiscovered.append(side->name);
    }
    api::Comparison comparison = domain::comparisonOf(plan.pairs, undiscovered);
    const auto [leftTitle, rightTitle] = domain::titlesOf(plan.left.name, plan.right.name);
    comparison.left = {
        .name = plan.left.name, .title = leftTitle, .isKnown = !plan.left.paths.isEmpty()};
    comparison.right = {
        .name = plan.right.name, .title = rightTitle, .isKnown = !plan.right.paths.isEmpty()};
    // This may be a new environment, but it may also be a typo.
    for (const api::ComparedSide *side : {&comparison.left, &comparison.right}) {
        if (!side->isKnown)
            comparison.notes.append(
                u"%1 doesn't match any known secret."_s.arg(core::quoted(side->name)));
    }
    return comparison;
}

} // namespace

Result<api::StartedComparison> Comparisons::start(const domain::CallContext &call,
                                                  const api::ComparisonInput &input) const
{
    using Started = Audited<api::StartedComparison>;
    const auto attempt = [&](bool asksAgents) {
        return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Started> {
            const core::Timestamp now = storage::comparisons::now(tx);
            auto plan = planComparison(tx, call.actor, input, now);
            if (!plan)
                return failure(plan);
            Started started({.since = now}, comparisonEvent(*plan));
            if (!asksAgents)
                return started;
            const auto asked = askAgents(tx, call.actor, *plan, now);
            if (!asked)
                return failure(asked);
            started.events.append_range(*asked);
            return started;
        });
    };
    const auto started = attempt(true);
    // The first attempt was rolled back, so it has added no rows and used up no lookups.
    return !started && started.error().code == ErrorCode::RateLimited ? attempt(false) : started;
}

Result<ComparisonProgress> Comparisons::get(const domain::CallContext &call,
                                            const api::ComparisonInput &input,
                                            core::Timestamp since) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<ComparisonProgress> {
        auto plan = planComparison(tx, call.actor, input, since);
        if (!plan)
            return failure(plan);
        loadCompared(tx, m_plainSettings, *plan);
        const core::Timestamp now = storage::comparisons::now(tx);
        QSet<QUuid> awaited;
        for (ComparedSecret *secret : plan->secrets()) {
            *secret = domain::usablePartOf(std::move(*secret), call.actor, since, now);
            if (secret->obstacle == domain::Obstacle::Waiting)
                awaited.insert(secret->lookup.secretId.value());
        }
        return ComparisonProgress{.comparison = comparisonFor(*plan), .awaited = awaited};
    });
}

bool Comparisons::isAnyAwaited(const QSet<QUuid> &ids, core::Timestamp since) const
{
    return m_unitOfWork.readOnce(
        [&](Transaction &tx) { return storage::comparisons::isAnyAwaited(tx, ids, since); });
}

} // namespace sb::services
