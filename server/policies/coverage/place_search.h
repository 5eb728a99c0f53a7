// The places for which requests can be made, with today's stores and targets. Whoever asks what a
// policy or a grant reaches lets PlaceSearch::anyPlace() offer places, and tests them with the
// functions that decide a real request. So the answer also holds for secrets that do not exist yet.
#pragma once

#include "server/policies/coverage/rule_index.h"

#include <functional>
#include <map>

namespace sb::domain {

/// A selector, scope or target, read once for many comparisons. An empty member is not named.
struct Bounds
{
    QUuid projectId = {};
    QString environment = {};
    QString environmentType = {};
    QString providerType = {};
    /// The name that the store has today.
    QString store = {};
    QString mount = {};
    QString prefix = {};
    QString lowerPrefix = {};

    bool operator==(const Bounds &) const = default;

    /// True: no place lies within both. False proves nothing.
    [[nodiscard]] bool isDisjointFrom(const Bounds &other) const;
    [[nodiscard]] Bounds intersection(const Bounds &other) const;
};

[[nodiscard]] Bounds boundsOfEnvironment(const api::Environment &environment);

/// Spares a large company comparing each of its thousands of targets with each grant.
class BoundsIndex
{
public:
    void add(Bounds bounds);

    [[nodiscard]] const Bounds &at(std::size_t position) const { return m_all[position]; }

    /// Returns the positions of those not disjoint from `bounds`, in ascending order.
    [[nodiscard]] std::vector<std::size_t> find(const Bounds &bounds) const;

private:
    std::vector<Bounds> m_all;
    std::multimap<QString, std::size_t, std::less<>> m_byPrefix;
    /// Those with a project and without a prefix.
    std::multimap<QUuid, std::size_t> m_byProject;
};

/// The part of a selector that lies in one target, or outside all targets.
struct Area
{
    enum class Kind {
        Claimed,
        /// Requesters can name any project here, and any environment without targets.
        Unclaimed,
        /// The selector has these places once a fitting environment gets them.
        Future,
    };

    Kind kind = Kind::Unclaimed;
    Bounds bounds = {};
};

/// Environments, by project and name.
using EnvironmentKeys = std::set<std::pair<QUuid, QString>>;

/// Returns `“shop/live”, “shop/prod”` for those of active projects.
[[nodiscard]] QString environmentNames(const RuleSet &rules, const EnvironmentKeys &keys);

using PlaceTest = std::function<bool(const ScopeTarget &)>;

/// Whether the selector matches the reads or the changes of the place.
[[nodiscard]] bool matchesPlace(const api::Selector &selector, const ScopeTarget &place);

class PlaceSearch
{
public:
    /// `rules` must outlive this.
    explicit PlaceSearch(const RuleSet &rules);

    [[nodiscard]] const RuleIndex &index() const { return m_index; }

    /// The environments of active projects that have no targets.
    [[nodiscard]] const std::vector<Bounds> &openEnvironments() const { return m_openEnvironments; }

    [[nodiscard]] Bounds boundsOf(const Scope &scope) const;
    /// Returns the areas in which the selector can match today. Some may turn out empty.
    [[nodiscard]] std::vector<Area> areasOf(const api::Selector &selector) const;
    [[nodiscard]] std::vector<Area> areasOf(const api::Environment &environment) const;

    /// Returns whether `isWanted` takes a place of the area that lies within `narrower`.
    ///
    /// It offers only the plainest places: the shortest path, and no mount, project or environment
    /// that the bounds do not need. Whatever matches such a place also matches those that it stands
    /// for. A selector's keys only guide the search, so `isWanted` must test them.
    [[nodiscard]] bool anyPlace(const Area &area, const Bounds &narrower,
                                const PlaceTest &isWanted) const;

    /// Whether a grant with this scope covers a place in one of the areas.
    [[nodiscard]] bool isReached(const std::vector<Area> &areas, const Scope &scope) const;
    /// Whether the policy decides the reads or the changes of the place.
    [[nodiscard]] bool decides(const api::Policy &policy, const ScopeTarget &place) const;
    /// Returns a policy that decides instead, if this one matches requests but can decide none.
    [[nodiscard]] const api::Policy *shadowingPolicy(const api::Policy &policy) const;

private:
    [[nodiscard]] std::vector<ScopeTarget> rootsOf(const Area &area, const Bounds &bounds) const;
    [[nodiscard]] std::vector<const Bounds *> ownersOf(const Area &area,
                                                       const Bounds &bounds) const;

    const RuleSet &m_rules;
    RuleIndex m_index;
    /// By each name and alias. Empty for one that means stores with different names.
    QHash<QString, QString> m_todaysNames;
    BoundsIndex m_targets;
    std::vector<Bounds> m_openEnvironments;
    QStringList m_claimedTypes;
};

/// Returns the granted scopes that neither name the project nor reach one of its environments. A
/// project without environments has all that no target claims.
[[nodiscard]] std::vector<Scope> scopesOutsideProject(const RuleSet &rules, const QUuid &projectId);

} // namespace sb::domain
