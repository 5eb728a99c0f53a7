// Searches the places that can be requested, given the current stores and targets. To find out what
// a policy or grant applies to, have PlaceSearch::anyPlace() generate representative places, and
// test them with the same functions that decide a real request. That way, the result also applies
// to secrets that don't exist yet.
#pragma once

#include "server/policies/coverage/rule_index.h"

#include <functional>
#include <map>

namespace sb::domain {

/// A selector, scope or target, parsed once for repeated comparisons. An empty member matches
/// anything.
struct Bounds
{
    QUuid projectId = {};
    QString environment = {};
    QString environmentType = {};
    QString providerType = {};
    /// The store's current name.
    QString store = {};
    QString mount = {};
    QString prefix = {};
    QString lowerPrefix = {};

    bool operator==(const Bounds &) const = default;

    /// Returns true only if no place is in both bounds. A result of false doesn't prove that they
    /// overlap.
    [[nodiscard]] bool isDisjointFrom(const Bounds &other) const;
    [[nodiscard]] Bounds intersection(const Bounds &other) const;
};

[[nodiscard]] Bounds boundsOfEnvironment(const api::Environment &environment);

/// An index of bounds, so that a large company's thousands of targets don't have to be compared
/// with every grant.
class BoundsIndex
{
public:
    void add(Bounds bounds);

    [[nodiscard]] const Bounds &at(std::size_t position) const { return m_all[position]; }

    /// Returns the positions of the entries that aren't disjoint from `bounds`, in ascending order.
    [[nodiscard]] std::vector<std::size_t> find(const Bounds &bounds) const;

private:
    std::vector<Bounds> m_all;
    std::multimap<QString, std::size_t, std::less<>> m_byPrefix;
    /// The entries that have a project but no prefix.
    std::multimap<QUuid, std::size_t> m_byProject;
};

/// The part of a selector that falls within one target, or outside all targets.
struct Area
{
    enum class Kind {
        Claimed,
        /// Places that no target covers, which have no project or environment.
        Unclaimed,
        /// Places that the selector would match once a matching environment claims them.
        Future,
    };

    Kind kind = Kind::Unclaimed;
    Bounds bounds = {};
};

/// A set of environments, identified by project ID and name.
using EnvironmentKeys = std::set<std::pair<QUuid, QString>>;

/// Lists the environments that belong to active projects, as in `“shop/live”, “shop/prod”`.
[[nodiscard]] QString environmentNames(const RuleSet &rules, const EnvironmentKeys &keys);

using PlaceTest = std::function<bool(const ScopeTarget &)>;

/// Returns whether the selector matches either reads or changes at this place.
[[nodiscard]] bool matchesPlace(const api::Selector &selector, const ScopeTarget &place);

class PlaceSearch
{
public:
    /// `rules` must outlive this object.
    explicit PlaceSearch(const RuleSet &rules);

    [[nodiscard]] const RuleIndex &index() const { return m_index; }

    [[nodiscard]] Bounds boundsOf(const Scope &scope) const;
    /// Returns the areas in which the selector can currently match. Some may turn out to be empty.
    [[nodiscard]] std::vector<Area> areasOf(const api::Selector &selector) const;
    [[nodiscard]] std::vector<Area> areasOf(const api::Environment &environment) const;

    /// Returns whether `isWanted` accepts any place that is in both `area` and `narrower`.
    ///
    /// Only representative places are tried. They have the shortest path, and no mount, project or
    /// environment that the bounds don't require. Anything that matches a representative also
    /// matches all the places that it stands for. A selector's keys only guide the search, so
    /// `isWanted` must still test them.
    [[nodiscard]] bool anyPlace(const Area &area, const Bounds &narrower,
                                const PlaceTest &isWanted) const;

    /// Whether a grant with this scope covers a place in one of the areas.
    [[nodiscard]] bool isReached(const std::vector<Area> &areas, const Scope &scope) const;
    /// Returns whether the policy wins for either reads or changes at this place.
    [[nodiscard]] bool decides(const api::Policy &policy, const ScopeTarget &place) const;
    /// If `policy` matches requests but can never win, returns a policy that wins instead.
    /// Otherwise returns null.
    [[nodiscard]] const api::Policy *shadowingPolicy(const api::Policy &policy) const;

private:
    [[nodiscard]] std::vector<ScopeTarget> rootsOf(const Area &area, const Bounds &bounds) const;

    const RuleSet &m_rules;
    RuleIndex m_index;
    /// Maps each store name and alias to the store's current name. The value is empty if the key
    /// refers to stores with different names.
    QHash<QString, QString> m_currentStoreNames;
    BoundsIndex m_targets;
    QStringList m_claimedTypes;
};

/// Returns the granted scopes that neither name the project nor cover any place in its
/// environments.
[[nodiscard]] std::vector<Scope> scopesOutsideProject(const RuleSet &rules, const QUuid &projectId);

} // namespace sb::domain
