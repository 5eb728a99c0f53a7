// Decides for many places what a request would get. The index only leaves out rules that cannot
// match. The functions of real requests do the rest.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "server/policies/policy_resolution.h"

#include <set>

#include <QHash>

namespace sb::domain {

/// Stands for each mount that no rule names. No real one has a control character.
inline const QString anyOtherMount = QStringLiteral("\n");

/// A project or environment that a requester can name for a secret which no target claims.
struct NamedOwner
{
    /// Equal for those that no policy tells apart.
    QString key = {};
    const api::Project *project = nullptr;
    /// Null: the project alone.
    const api::Environment *environment = nullptr;
};

/// Why the server refuses a request.
enum class Obstacle { None, NoWorkflow, UnknownStoreName, UnknownMount };

/// One way to request a secret.
struct RequestWay
{
    /// Null: the request names nothing.
    const NamedOwner *named = nullptr;
    /// With an obstacle, this is what the request would get otherwise.
    PolicyChoice choice = {};
    Obstacle obstacle = Obstacle::None;
};

struct PlaceWays
{
    ScopeTarget place = {};
    /// The first of each names nothing.
    std::vector<RequestWay> change = {};
    std::vector<RequestWay> read = {};
};

/// Returns what a request loses. Empty: it is not weaker. `isSettled` says that the store has got
/// the name or mount for which it waited, so that the end of a refusal is no loss.
[[nodiscard]] QStringList lossesOf(const RequestWay &before, const RequestWay &after,
                                   api::RequestType type, bool isSettled = false);
[[nodiscard]] const RequestWay &weakestOf(const std::vector<RequestWay> &ways,
                                          api::RequestType type);

/// Returns a place without an owner. Without `mount`, it is in the default mount.
[[nodiscard]] ScopeTarget barePlaceOf(const RuleStore &store, const std::optional<QString> &mount,
                                      const QString &path = {});
/// Returns the keys and values that say where the secrets of a target lie.
[[nodiscard]] Scope placeScopeOf(const api::EnvironmentTarget &target);
/// Returns an empty text if the scope lacks the key.
[[nodiscard]] QString ruleIn(const Scope &scope, const QString &key);

class RuleIndex
{
public:
    /// `other` are the rules that these will be compared with, or the same ones. `rules` must
    /// outlive this object, and so must this object its results. Names of environments appear only
    /// as far as `reader` may see them.
    RuleIndex(const RuleSet &rules, const RuleSet &other, const Caller &reader);

    /// Returns the prefixes at which the rules can change in this store and mount.
    [[nodiscard]] QStringList prefixesIn(const ScopeTarget &bare) const;
    /// Returns the mounts that rules name for this store.
    [[nodiscard]] QStringList mountsIn(const RuleStore &store) const;
    /// Adds the environment that claims the place.
    [[nodiscard]] ScopeTarget withOwner(ScopeTarget bare) const;
    /// For a place that has its owner.
    [[nodiscard]] PolicyChoice choiceAt(const ScopeTarget &place, api::RequestType type) const;
    [[nodiscard]] PlaceWays waysAt(const RuleStore &store, const ScopeTarget &bare) const;

    /// `change` and `read` are among the ways.
    [[nodiscard]] api::FolderRules rulesOf(const PlaceWays &ways, const RequestWay &change,
                                           const RequestWay &read) const;
    [[nodiscard]] bool isArchived(const ScopeTarget &place) const;
    /// `rest` is what stands in place of an empty path.
    [[nodiscard]] api::SecretFolder folderOf(const ScopeTarget &place, const QString &rest) const;

private:
    /// Finds items by their prefixes, in any letter case.
    class ByPrefix
    {
    public:
        void add(const QString &prefix, std::size_t item);
        /// In ascending order.
        [[nodiscard]] std::vector<std::size_t> itemsFor(const QString &path) const;

    private:
        QHash<QString, std::vector<std::size_t>> m_items;
        std::set<qsizetype> m_lengths;
    };

    struct RankedPolicy
    {
        const api::Policy *policy = nullptr;
        /// Null: it is for any project.
        QUuid projectId = {};
    };

    void addOwners(const RuleSet &other);
    [[nodiscard]] QStringList valuesFor(const ScopeTarget &bare, const QString &key) const;
    [[nodiscard]] std::vector<EnvironmentClaim> claimsNear(const ScopeTarget &bare) const;
    [[nodiscard]] RequestWay wayAt(const RuleStore &store, const ScopeTarget &place,
                                   const std::vector<const api::Policy *> &ranked,
                                   api::RequestType type) const;
    [[nodiscard]] QString ownerText(const QUuid &projectId, const QString &environment) const;
    [[nodiscard]] api::Requirement requirementOf(const std::vector<RequestWay> &ways,
                                                 const RequestWay &way) const;

    const RuleSet &m_rules;
    std::vector<Scope> m_readerScopes;
    /// The enabled ones.
    std::vector<RankedPolicy> m_ranked;
    ByPrefix m_policies;
    ByPrefix m_claims;
    /// Of those policies, and of all claims.
    std::vector<Scope> m_scopes;
    QHash<QUuid, const api::Project *> m_projects;
    /// One for each key.
    std::vector<NamedOwner> m_owners;
};

} // namespace sb::domain
