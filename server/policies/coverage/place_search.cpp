#include "server/policies/coverage/place_search.h"

#include "server/platform/common/selector_keys.h"
#include "server/policies/selector_overlap.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Policy;
using api::RequestType;

namespace {

constexpr std::array boundWords{&Bounds::environmentType, &Bounds::store, &Bounds::environment,
                                &Bounds::providerType, &Bounds::mount};

std::optional<QString> ifNamed(const QString &word)
{
    return word.isEmpty() ? std::nullopt : std::optional(word);
}

bool isStoreWithin(const RuleStore &store, const Bounds &bounds)
{
    return (bounds.store.isEmpty() || bounds.store == store.name) &&
           (bounds.providerType.isEmpty() || bounds.providerType == store.providerType);
}

bool needsOwner(const Bounds &bounds)
{
    return !bounds.projectId.isNull() || !bounds.environment.isEmpty() ||
           !bounds.environmentType.isEmpty();
}

ScopeTarget placeOfOwner(ScopeTarget place, const Bounds &owner)
{
    if (!owner.projectId.isNull())
        place.projectId = owner.projectId;
    place.environment = ifNamed(owner.environment);
    if (const auto type = api::fromName<api::EnvironmentType>(owner.environmentType))
        place.environmentType = *type;
    place.isOwned = needsOwner(owner);
    return place;
}

/// Returns the representative places for `bounds` in one store, without project or environment.
/// `root` is the store's default mount.
std::vector<ScopeTarget> barePlacesIn(ScopeTarget root, const Bounds &bounds)
{
    const QString type = root.location.providerType;
    if (!api::validateNamePrefix({.providerType = type, .text = bounds.prefix}).isEmpty())
        return {};
    root.location.effectiveRef = api::foldedName(type, bounds.prefix);
    if (!api::hasMounts(type) || root.location.kvMount == bounds.mount)
        return {root};
    ScopeTarget other = root;
    other.location.kvMount = ifNamed(bounds.mount).value_or(anyOtherMount);
    other.isDefaultMount = false;
    return bounds.mount.isEmpty() ? std::vector{root, other} : std::vector{other};
}

} // namespace

QString environmentNames(const RuleSet &rules, const EnvironmentKeys &keys)
{
    constexpr qsizetype maxNames = 20;
    QStringList names;
    for (const auto &[projectId, name] : keys) {
        const auto project = std::ranges::find(rules.projects, projectId, &api::Project::id);
        if (project != rules.projects.end() && project->isActive())
            names.append(core::quoted(QString(project->name + u'/' + name)));
    }
    names.sort();
    QString listed = names.mid(0, maxNames).join(u", "_s);
    if (names.size() > maxNames)
        listed += u" and %1 more"_s.arg(names.size() - maxNames);
    return listed;
}

bool matchesPlace(const api::Selector &selector, const ScopeTarget &place)
{
    return std::ranges::any_of(
        ruledTypes, [&](RequestType type) { return selectorMatches(selector, place, type); });
}

Bounds boundsOfEnvironment(const api::Environment &environment)
{
    return {.projectId = environment.projectId,
            .environment = environment.name,
            .environmentType = environment.type.text()};
}

bool Bounds::isDisjointFrom(const Bounds &other) const
{
    if (projectId != other.projectId && !projectId.isNull() && !other.projectId.isNull())
        return true;
    const qsizetype common = std::min(lowerPrefix.size(), other.lowerPrefix.size());
    return QStringView(lowerPrefix).first(common) != QStringView(other.lowerPrefix).first(common) ||
           std::ranges::any_of(boundWords, [&](const auto word) {
               return !(this->*word).isEmpty() && !(other.*word).isEmpty() &&
                      this->*word != other.*word;
           });
}

Bounds Bounds::intersection(const Bounds &other) const
{
    Bounds both = *this;
    if (projectId.isNull())
        both.projectId = other.projectId;
    for (const auto word : boundWords) {
        if ((both.*word).isEmpty())
            both.*word = other.*word;
    }
    if (other.prefix.size() > prefix.size()) {
        both.prefix = other.prefix;
        both.lowerPrefix = other.lowerPrefix;
    }
    return both;
}

void BoundsIndex::add(Bounds bounds)
{
    if (bounds.prefix.isEmpty() && !bounds.projectId.isNull())
        m_byProject.emplace(bounds.projectId, m_all.size());
    else
        m_byPrefix.emplace(bounds.lowerPrefix, m_all.size());
    m_all.push_back(std::move(bounds));
}

std::vector<std::size_t> BoundsIndex::find(const Bounds &bounds) const
{
    std::vector<std::size_t> found;
    const auto take = [&](const auto &range) {
        for (auto entry = range.first; entry != range.second; ++entry) {
            if (!m_all[entry->second].isDisjointFrom(bounds))
                found.push_back(entry->second);
        }
    };
    const QStringView prefix = bounds.lowerPrefix;
    for (qsizetype length = 0; length < prefix.size(); ++length)
        take(m_byPrefix.equal_range(prefix.first(length)));
    const auto below = m_byPrefix.lower_bound(prefix);
    take(std::pair(below, std::find_if(below, m_byPrefix.end(), [&](const auto &entry) {
                       return !prefix.isEmpty() && !entry.first.startsWith(prefix);
                   })));
    take(bounds.projectId.isNull() ? std::pair(m_byProject.begin(), m_byProject.end())
                                   : m_byProject.equal_range(bounds.projectId));
    std::ranges::sort(found);
    return found;
}

PlaceSearch::PlaceSearch(const RuleSet &rules) : m_rules(rules), m_index(rules, Caller())
{
    for (const RuleStore &store : rules.stores) {
        for (const QString &name : store.names)
            m_currentStoreNames.insert(
                name,
                m_currentStoreNames.value(name, store.name) == store.name ? store.name : QString());
    }
    for (const EnvironmentClaim &claim : rules.claims) {
        const api::EnvironmentTarget &target = claim.target;
        m_targets.add({.projectId = claim.projectId,
                       .environment = claim.environment,
                       .environmentType = toName(claim.environmentType),
                       .providerType = target.providerType,
                       .store = target.clusterName.value_or(QString()),
                       .mount = target.kvMount.value_or(QString()),
                       .prefix = target.secretRefPrefix,
                       .lowerPrefix = target.secretRefPrefix.toLower()});
        m_claimedTypes.append(target.providerType);
    }
    m_claimedTypes.removeDuplicates();
}

Bounds PlaceSearch::boundsOf(const Scope &scope) const
{
    const QString store = scopeValue(scope, clusterKey);
    const QString prefix = scopeValue(scope, refPrefixKey);
    return {.projectId = QUuid::fromString(scopeValue(scope, projectKey)),
            .environment = scopeValue(scope, environmentKey),
            .environmentType = scopeValue(scope, environmentTypeKey),
            .providerType = scope.contains(mountKey) ? u"vault"_s : scopeValue(scope, providerKey),
            .store = m_currentStoreNames.value(store, store),
            .mount = scopeValue(scope, mountKey),
            .prefix = prefix,
            .lowerPrefix = prefix.toLower()};
}

std::vector<Area> PlaceSearch::areasOf(const api::Selector &selector) const
{
    const Bounds bounds = boundsOf(selector);
    std::vector<Area> areas{{.bounds = bounds}};
    for (const std::size_t at : m_targets.find(bounds))
        areas.push_back(
            {.kind = Area::Kind::Claimed, .bounds = m_targets.at(at).intersection(bounds)});
    return areas;
}

std::vector<Area> PlaceSearch::areasOf(const api::Environment &environment) const
{
    return areasOf(api::Selector{{projectKey, core::toText(environment.projectId)},
                                 {environmentKey, environment.name}});
}

/// Returns a place for the default mount of each matching store. People write rules before they
/// connect a store, so if no store matches the area, this returns a place for each store type that
/// could be connected there.
std::vector<ScopeTarget> PlaceSearch::rootsOf(const Area &area, const Bounds &bounds) const
{
    std::vector<ScopeTarget> roots;
    bool hasStore = false;
    for (const RuleStore &store : m_rules.stores) {
        if (!isStoreWithin(store, area.bounds))
            continue;
        hasStore = true;
        if (isStoreWithin(store, bounds))
            roots.push_back(placeWithoutOwner(store, std::nullopt));
    }
    if (hasStore)
        return roots;
    QStringList types = m_claimedTypes.isEmpty() ? api::providerTypeNames() : m_claimedTypes;
    if (!bounds.providerType.isEmpty())
        types = QStringList{bounds.providerType};
    for (const QString &type : std::as_const(types))
        roots.push_back({.location = {.providerType = type, .clusterName = ifNamed(bounds.store)}});
    return roots;
}

bool PlaceSearch::anyPlace(const Area &area, const Bounds &narrower,
                           const PlaceTest &isWanted) const
{
    if (area.bounds.isDisjointFrom(narrower))
        return false;
    const Bounds bounds = area.bounds.intersection(narrower);
    if (area.kind == Area::Kind::Unclaimed && needsOwner(bounds))
        return false;
    const auto isFound = [&](const ScopeTarget &bare) {
        if (area.kind == Area::Kind::Future)
            return isWanted(placeOfOwner(bare, bounds));
        const ScopeTarget place = m_index.withOwner(bare);
        return place.projectId.value_or(QUuid()) == bounds.projectId &&
               place.environment.value_or(QString()) == bounds.environment && isWanted(place);
    };
    return std::ranges::any_of(rootsOf(area, bounds), [&](const ScopeTarget &root) {
        return std::ranges::any_of(barePlacesIn(root, bounds), isFound);
    });
}

bool PlaceSearch::isReached(const std::vector<Area> &areas, const Scope &scope) const
{
    const Bounds bounds = boundsOf(scope);
    const PlaceTest isCovered = [&](const ScopeTarget &place) { return scopeCovers(scope, place); };
    return std::ranges::any_of(areas,
                               [&](const Area &area) { return anyPlace(area, bounds, isCovered); });
}

bool PlaceSearch::decides(const Policy &policy, const ScopeTarget &place) const
{
    return std::ranges::any_of(ruledTypes, [&](RequestType type) {
        return selectorMatches(policy.selector, place, type) &&
               m_index.choiceAt(place, type).policy == &policy;
    });
}

const Policy *PlaceSearch::shadowingPolicy(const Policy &policy) const
{
    const api::Selector &selector = policy.selector;
    // Fast path: if a higher-ranked policy covers the whole selector, there's no need to search
    // every store.
    const ScopeTarget path{.location = {.effectiveRef = scopeValue(selector, refPrefixKey)}};
    const Policy *wider = m_index.choiceAt(path, RequestType::Read).policy;
    if (wider && ranksBefore(*wider, policy) && covers(wider->selector, selector))
        return wider;
    const Policy *shadow = nullptr;
    const PlaceTest isDecided = [&](const ScopeTarget &place) {
        return std::ranges::any_of(ruledTypes, [&](RequestType type) {
            if (!selectorMatches(selector, place, type))
                return false;
            const Policy *winner = m_index.choiceAt(place, type).policy;
            if (winner && (!shadow || ranksBefore(*winner, *shadow)))
                shadow = winner;
            return winner == &policy;
        });
    };
    if (std::ranges::any_of(areasOf(selector),
                            [&](const Area &area) { return anyPlace(area, {}, isDecided); }))
        return nullptr;
    // A policy for all requests isn't shadowed if it would win in a store that is connected later.
    if (selector.empty() && isDecided({}))
        return nullptr;
    const bool isForOneEnvironment =
        selector.contains(projectKey) && selector.contains(environmentKey);
    const Area future{.kind = Area::Kind::Future,
                      .bounds = boundsOf(withImpliedType(selector, m_rules.environments))};
    return namesOwner(selector) && (!shadow || !isForOneEnvironment) &&
                   anyPlace(future, {}, isDecided)
               ? nullptr
               : shadow;
}

std::vector<Scope> scopesOutsideProject(const RuleSet &rules, const QUuid &projectId)
{
    const PlaceSearch places(rules);
    const QString project = core::toText(projectId);
    const std::vector<Area> areas = places.areasOf(api::Selector{{projectKey, project}});
    std::vector<Scope> scopes;
    for (const GrantGroup &grants : rules.grants) {
        if (scopeValue(grants.scope, projectKey) != project &&
            !places.isReached(areas, grants.scope))
            scopes.push_back(grants.scope);
    }
    return scopes;
}

} // namespace sb::domain
