#include "server/policies/coverage/path_checks.h"

#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/coverage/path_spelling.h"
#include "server/policies/coverage/rule_index.h"
#include "server/policies/coverage/secret_paths.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>
#include <optional>

#include <QSet>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::PathCheck;
using api::PathState;
using api::RuleKind;

namespace {

struct TypedPath
{
    RuleKind kind = RuleKind::Policy;
    QString rule = {};
    /// The whole selector or scope.
    Scope scope = {};
    bool isInForce = true;
    /// `firstHolder` and `holders` are only set for a grant.
    QString firstHolder = {};
    int holders = 0;
};

void addTypedTargets(const RuleSet &before, const RuleSet &after, std::vector<TypedPath> &paths)
{
    QHash<QUuid, const api::Environment *> former;
    for (const api::Environment &environment : before.environments)
        former.insert(environment.id, &environment);
    for (const api::Environment &environment : after.environments) {
        const api::Environment *old = former.value(environment.id);
        if (environment.targets.empty() || (old && old->targets == environment.targets))
            continue;
        const auto project =
            std::ranges::find(after.projects, environment.projectId, &api::Project::id);
        if (project == after.projects.end())
            continue;
        for (const api::EnvironmentTarget &target : environment.targets)
            paths.push_back({.kind = RuleKind::Target,
                             .rule = project->name + u'/' + environment.name,
                             .scope = placeScopeOf(target),
                             .isInForce = project->isActive()});
    }
}

/// Returns the rules in `after` that are new or changed and that name a path, store or mount.
std::vector<TypedPath> typedPaths(const RuleSet &before, const RuleSet &after)
{
    std::vector<TypedPath> paths;
    for (const api::Policy &policy : after.policies) {
        const auto old = std::ranges::find(before.policies, policy.id, &api::Policy::id);
        if (old == before.policies.end() || old->selector != policy.selector ||
            (policy.enabled && *old != policy))
            paths.push_back(
                {.rule = policy.name, .scope = policy.selector, .isInForce = policy.enabled});
    }
    addTypedTargets(before, after, paths);
    std::map<std::pair<QString, Scope>, int> holders;
    for (const GrantGroup &grants : before.grants)
        holders[{grants.role, grants.scope}] = grants.holders;
    for (const GrantGroup &grants : after.grants) {
        if (grants.holders > holders[{grants.role, grants.scope}])
            paths.push_back({.kind = RuleKind::Grant,
                             .rule = grants.role,
                             .scope = grants.scope,
                             .firstHolder = grants.firstHolder,
                             .holders = grants.holders});
    }
    std::erase_if(paths, [](const TypedPath &path) { return !namesPlace(path.scope); });
    return paths;
}

Scope withRule(Scope scope, const QString &key, const QString &value)
{
    if (value.isEmpty())
        scope.erase(key);
    else
        scope[key] = value;
    return scope;
}

Scope placeIn(const Scope &scope)
{
    Scope place;
    for (const QString &key : {providerKey, clusterKey, mountKey, refPrefixKey})
        place = withRule(std::move(place), key, scopeValue(scope, key));
    return place;
}

/// Returns whether `other` is the counterpart of `path` for names with a leading slash, such as
/// those in AWS Parameter Store. A broader rule doesn't count, because it may be less strict.
/// `rooted` is the prefix of `path` with a leading slash.
bool standsInFor(const TypedPath &other, const TypedPath &path, const QString &rooted)
{
    if (!other.isInForce || other.kind != path.kind ||
        !scopeValue(other.scope, refPrefixKey).startsWith(rooted))
        return false;
    for (const QString &key : {typeKey, projectKey, environmentKey, environmentTypeKey}) {
        if (other.scope.contains(key) &&
            scopeValue(other.scope, key) != scopeValue(path.scope, key))
            return false;
    }
    // We only know the first holder by name, so we assume that a grant with more holders includes
    // all of the holders of `path`.
    return path.kind != RuleKind::Grant ||
           (other.rule == path.rule &&
            (other.holders > path.holders ||
             (other.holders == path.holders && other.firstHolder == path.firstHolder)));
}

/// Describes a place, as in `the path “a/” in the store “eu”`. Omits the parts that are the same in
/// `known`.
QString placeWords(const Scope &place, const Scope &known)
{
    QString words;
    for (const auto &[key, noun] :
         {std::pair(refPrefixKey, u"the path "_s), std::pair(mountKey, u"the mount "_s),
          std::pair(clusterKey, u"the store "_s), std::pair(providerKey, u"the type "_s)}) {
        if (const QString value = scopeValue(place, key);
            !value.isEmpty() && value != scopeValue(known, key)) {
            if (!words.isEmpty())
                words += key == providerKey ? u" of "_s : u" in "_s;
            words += noun + core::quoted(value);
        }
    }
    return words;
}

QString subjectWords(const PathCheck &check)
{
    const QString rule = check.kind == RuleKind::Policy   ? u"the rule "_s
                         : check.kind == RuleKind::Target ? u"the environment "_s
                                                          : u"a grant of "_s;
    return placeWords(withRule(check.place, providerKey, {}), {}) + u" in "_s + rule +
           core::quoted(check.rule);
}

class PathChecker
{
public:
    PathChecker(const RuleSet &rules, const std::vector<SecretArea> &secrets, bool isPartial)
        : m_rules(rules), m_isPartial(isPartial)
    {
        for (const RuleStore &store : rules.stores) {
            const bool withFolders = hasFolders(store.providerType);
            bool hasDefault = false;
            for (const SecretArea &area : secrets) {
                if (area.storeId != store.id)
                    continue;
                m_spots.push_back({placeWithoutOwner(store, area.mount), area.paths, withFolders,
                                   store.isListed});
                hasDefault = hasDefault || area.mount == store.defaultMount;
            }
            if (!hasDefault && !isPartial)
                m_spots.push_back(
                    {placeWithoutOwner(store, std::nullopt), {}, withFolders, store.isListed});
        }
    }

    [[nodiscard]] std::vector<PathCheck> checkAll(const std::vector<TypedPath> &paths) const
    {
        std::vector<PathCheck> checks;
        checks.reserve(paths.size());
        for (const TypedPath &path : paths)
            checks.push_back(checkOf(path));
        std::stable_partition(checks.begin(), checks.end(),
                              [](const PathCheck &check) { return check.isMistake(); });
        return checks;
    }

    /// Whether the rule covers any secret. Much faster than `checkOf`, which counts the secrets of
    /// all stores.
    [[nodiscard]] bool coversAny(const TypedPath &path) const
    {
        const Scope place = placeIn(path.scope);
        return std::ranges::any_of(
            m_spots, [&](const Spot &spot) { return !covered(path, place, spot).empty(); });
    }

    /// Returns advice if the rule misses secrets whose names start with a slash, and no other rule
    /// stands in for it there. Otherwise returns an empty string. Prefixes are literal, so `shop/`
    /// doesn't cover the parameter `/shop/db`.
    [[nodiscard]] QString leadingSlashAdvice(const TypedPath &path) const
    {
        const QString prefix = scopeValue(path.scope, refPrefixKey);
        if (prefix.isEmpty() || prefix.startsWith(u'/'))
            return {};
        const QString rooted = u'/' + prefix;
        const Scope place = withRule(placeIn(path.scope), refPrefixKey, rooted);
        int missed = 0;
        QStringList labels;
        for (const Spot &spot : m_spots) {
            const api::ProviderType &type = api::factsOf(spot.bare.location.providerType);
            if (type.leadingSlash != api::LeadingSlash::Required)
                continue;
            if (const int count = countUncovered(path, rooted, covered(path, place, spot), spot);
                count > 0) {
                missed += count;
                labels.append(type.label.toString());
            }
        }
        if (missed == 0)
            return {};
        labels.removeDuplicates();
        return u"It doesn't cover %1 under %2 in %3, where names start with a slash. Add a "
               "separate %4 for %2."_s.arg(countText(missed, u"secret"_s), core::quoted(rooted),
                                           core::enumeration(labels),
                                           path.kind == RuleKind::Grant ? u"grant"_s : u"rule"_s);
    }

private:
    /// The known secrets in one mount of one store.
    struct Spot
    {
        ScopeTarget bare = {};
        std::span<const QString> paths = {};
        bool withFolders = true;
        bool isListed = false;
    };

    /// Returns the secrets of the spot that the rule would cover if it named `place`.
    [[nodiscard]] static std::span<const QString> covered(const TypedPath &path, const Scope &place,
                                                          const Spot &spot)
    {
        const auto below = pathsBelow(spot.paths, api::foldedName(spot.bare.location.providerType,
                                                                  scopeValue(place, refPrefixKey)));
        if (below.empty())
            return below;
        ScopeTarget first = spot.bare;
        first.location.effectiveRef = below.front();
        const bool matches = path.kind == RuleKind::Grant && !namesOwner(path.scope)
                                 ? scopeCovers(place, first)
                                 : selectorMatches(place, first, api::RequestType::Patch);
        return matches ? below : std::span<const QString>();
    }

    /// Counts the `secrets` that no counterpart of `path` covers (see `standsInFor`). Reads and
    /// changes are checked separately, because they can have separate rules.
    [[nodiscard]] int countUncovered(const TypedPath &path, const QString &rooted,
                                     std::span<const QString> secrets, const Spot &spot) const
    {
        if (secrets.empty())
            return 0;
        if (!m_allPaths)
            m_allPaths = typedPaths(RuleSet(), m_rules);
        QSet<const QString *> uncovered;
        for (const api::RequestType type : ruledTypes) {
            TypedPath ofType = path;
            const QString typeName = api::toName(type);
            // emplace() keeps an existing key, so a rule for one type is only checked for that
            // type.
            ofType.scope.emplace(typeKey, typeName);
            std::vector<std::span<const QString>> ranges;
            for (const TypedPath &other : *m_allPaths) {
                if (!standsInFor(other, ofType, rooted))
                    continue;
                if (const auto range = covered(other, placeIn(other.scope), spot); !range.empty())
                    ranges.push_back(range);
            }
            // All ranges are subspans of `spot.paths`, so we can compare addresses.
            for (const QString &secret : secrets) {
                if (std::ranges::none_of(ranges, [&](std::span<const QString> range) {
                        return &secret >= &range.front() && &secret <= &range.back();
                    }))
                    uncovered.insert(&secret);
            }
        }
        return static_cast<int>(uncovered.size());
    }

    [[nodiscard]] int countOf(const TypedPath &path, const Scope &place) const
    {
        std::size_t count = 0;
        for (const Spot &spot : m_spots)
            count += covered(path, place, spot).size();
        return static_cast<int>(count);
    }

    /// Returns the spots that match the place, ignoring its path.
    [[nodiscard]] std::vector<const Spot *> spotsOf(const Scope &place) const
    {
        const Scope store = withRule(place, refPrefixKey, {});
        std::vector<const Spot *> spots;
        for (const Spot &spot : m_spots) {
            if (selectorMatches(store, spot.bare, api::RequestType::Patch))
                spots.push_back(&spot);
        }
        return spots;
    }

    /// Checks whether the rule's path starts with a mount. A folder may have the same name as its
    /// mount, so the rule only counts as dead if the known secrets show that its author meant the
    /// mount.
    void findLeadingMount(const TypedPath &path, PathCheck &check) const
    {
        const auto guesses =
            api::readTypedPath({.path = scopeValue(check.place, refPrefixKey)}).guesses;
        for (const Spot *spot : spotsOf(check.place)) {
            for (const api::NameParts &guess : guesses) {
                if (guess.mount && guess.mount == spot->bare.location.kvMount &&
                    noteLeadingMount(path, *spot, guess, check))
                    return;
            }
        }
    }

    /// Records in `check` that the path starts with a mount, if that's plausible. Returns whether
    /// the rule would cover any secret without the mount in its path.
    bool noteLeadingMount(const TypedPath &path, const Spot &spot, const api::NameParts &guess,
                          PathCheck &check) const
    {
        const QString mount = guess.mount.value_or(QString());
        Scope intended = withRule(check.place, refPrefixKey, guess.path);
        if (!spot.bare.isDefaultMount || guess.path.isEmpty())
            intended[mountKey] = mount;
        const bool wouldMatch = countOf(path, intended) > 0;
        if (!wouldMatch && !spot.bare.isDefaultMount)
            return false;
        const bool hasNoSuchFolder =
            !m_isPartial && spot.isListed && pathsBelow(spot.paths, mount + u'/').empty();
        check.state = wouldMatch || hasNoSuchFolder ? PathState::Dead : PathState::NearMiss;
        check.leadingMount = mount;
        check.correction = intended;
        return wouldMatch;
    }

    /// Suggests a replacement if no spot has the rule's value for `key`. Returns a value that would
    /// make the rule cover a secret or, if there are several, the one that is spelled like the
    /// rule's. Returns an empty string if there's no suggestion.
    [[nodiscard]] QString otherValue(const TypedPath &path, const Scope &place,
                                     const QString &key) const
    {
        const QString typed = scopeValue(place, key);
        if (typed.isEmpty() || !spotsOf({{key, typed}}).empty())
            return {};
        // `respelledPrefix` compares prefixes, so append a slash to mark the end of each value.
        std::vector<QString> fitting;
        for (const Spot &spot : m_spots) {
            const QString value = placeValue(spot.bare, key).value_or(QString());
            if (!value.isEmpty() && !covered(path, withRule(place, key, value), spot).empty())
                fitting.push_back(value + u'/');
        }
        sortPaths(fitting);
        const QString found =
            fitting.size() == 1 ? fitting.front() : respelledPrefix(fitting, typed + u'/', true);
        return found.endsWith(u'/') ? found.chopped(1) : QString();
    }

    /// Returns the places that the user may have meant, most likely first.
    [[nodiscard]] std::vector<Scope> guessesFor(const TypedPath &path, const Scope &place) const
    {
        std::vector<Scope> guesses;
        for (const QString &key : {clusterKey, mountKey, providerKey}) {
            if (const QString value = otherValue(path, place, key); !value.isEmpty())
                guesses.push_back(withRule(place, key, value));
        }
        const QString prefix = scopeValue(place, refPrefixKey);
        const auto name = api::readSecretName(prefix);
        for (const Spot *spot : spotsOf(place)) {
            const Location &at = spot->bare.location;
            // The user may have pasted a secret's full name, including its store, as the path.
            if (name && name->store && (!name->mount || name->mount == at.kvMount) &&
                (spot->bare.storeNames.contains(*name->store) || *name->store == at.providerType)) {
                Scope intended = withRule(place, refPrefixKey, name->path);
                if (name->mount)
                    intended[mountKey] = *name->mount;
                guesses.push_back(
                    withRule(intended, clusterKey, at.clusterName.value_or(QString())));
            }
            if (const QString spelt = respelledPrefix(spot->paths, prefix, spot->withFolders);
                !spelt.isEmpty())
                guesses.push_back(withRule(place, refPrefixKey, spelt));
        }
        return guesses;
    }

    /// Sets the state and the correction of a rule that covers nothing. Returns the cause, if it is
    /// known.
    [[nodiscard]] QString findCause(const TypedPath &path, PathCheck &check) const
    {
        const std::vector<const Spot *> spots = spotsOf(check.place);
        if (std::ranges::all_of(spots, [](const Spot *spot) { return spot->paths.empty(); }))
            check.state = PathState::Unknown;
        findLeadingMount(path, check);
        if (!check.leadingMount.isEmpty())
            return u"%1 is the mount, which is not part of the path."_s.arg(
                core::quoted(check.leadingMount));
        for (const Scope &guess : guessesFor(path, check.place)) {
            if (check.correction.empty() && countOf(path, guess) > 0) {
                check.correction = guess;
                check.state = PathState::NearMiss;
            }
        }
        if (QString dead = api::validateNamePrefix(api::namePrefixOf(check.place));
            !dead.isEmpty()) {
            check.state = PathState::Dead;
            return dead;
        }
        if (check.correction.empty() && scopeValue(check.place, refPrefixKey).contains(u'*')) {
            check.state = PathState::NearMiss;
            return u"Paths don't support wildcards. A rule covers every path that starts with the "
                   u"text you enter."_s;
        }
        const QString store = scopeValue(check.place, clusterKey);
        if (m_isPartial || store.isEmpty() || !spotsOf({{clusterKey, store}}).empty())
            return {};
        // An unknown store name is a mistake only if a store of the type exists, because people
        // write rules before they connect the first store.
        if (!spotsOf(withRule({}, providerKey, scopeValue(check.place, providerKey))).empty())
            check.state = PathState::NearMiss;
        return u"There is no store named %1."_s.arg(core::quoted(store));
    }

    [[nodiscard]] QString textOfNothing(const PathCheck &check) const
    {
        QString verdict = u"Covers nothing"_s;
        if (m_isPartial && check.state != PathState::Dead)
            verdict = u"Does not cover any secrets you can list"_s;
        else if (check.state == PathState::Unknown)
            verdict = u"Not checked because that location has no known secrets"_s;
        else if (check.state == PathState::Empty)
            verdict = u"Does not cover any known secrets yet"_s;
        return u"%1: %2. %3"_s.arg(verdict, subjectWords(check), check.advice).trimmed();
    }

    [[nodiscard]] QString adviceFor(const TypedPath &path, const PathCheck &check,
                                    const QString &cause) const
    {
        QStringList sentences{cause};
        if (!check.correction.empty()) {
            const QString differing = placeWords(check.correction, check.place);
            sentences.append(u"Did you mean %1 (%2)?"_s.arg(
                differing.isEmpty() ? placeWords(check.correction, {}) : differing,
                countText(countOf(path, check.correction), u"secret"_s)));
        }
        sentences.removeAll(QString());
        return sentences.join(u' ');
    }

    [[nodiscard]] PathCheck checkOf(const TypedPath &path) const
    {
        constexpr qsizetype maxExamples = 3;
        PathCheck check{.kind = path.kind, .rule = path.rule};
        check.place = placeIn(path.scope);
        for (const Spot &spot : m_spots) {
            const auto secrets = covered(path, check.place, spot);
            check.secrets += static_cast<int>(secrets.size());
            Location location = spot.bare.location;
            for (std::size_t at = 0; at < secrets.size() && check.secretNames.size() < maxExamples;
                 ++at) {
                location.effectiveRef = secrets[at];
                check.secretNames.append(m_rules.names.nameOf(location));
            }
        }
        if (check.secrets == 0) {
            const QString cause = findCause(path, check);
            check.advice = adviceFor(path, check, cause);
            check.text = textOfNothing(check);
            return check;
        }
        check.state = PathState::Covers;
        QStringList names = check.secretNames;
        if (check.secrets > names.size())
            names.append(u"%1 more"_s.arg(check.secrets - names.size()));
        check.text = u"Covers %1%2: %3. %4 %5."_s.arg(
            countText(check.secrets, u"secret"_s),
            m_isPartial ? u" that you can list"_s : QString(), subjectWords(check),
            check.secrets == 1 ? u"The secret is"_s : u"The secrets are"_s,
            core::enumeration(names));
        check.advice = leadingSlashAdvice(path);
        if (!check.advice.isEmpty())
            check.text += u' ' + check.advice;
        return check;
    }

    const RuleSet &m_rules;
    bool m_isPartial;
    /// All rules that name a place. Filled on first use.
    mutable std::optional<std::vector<TypedPath>> m_allPaths;
    std::vector<Spot> m_spots;
};

} // namespace

std::vector<PathCheck> pathsWithGaps(const RuleSet &rules, const std::vector<SecretArea> &secrets)
{
    std::vector<TypedPath> paths = typedPaths(RuleSet(), rules);
    const PathChecker checker(rules, secrets, false);
    std::erase_if(paths, [&](const TypedPath &path) {
        return !path.isInForce ||
               (checker.coversAny(path) && checker.leadingSlashAdvice(path).isEmpty());
    });
    return checker.checkAll(paths);
}

std::vector<PathCheck> pathsWritten(const RuleSet &before, const RuleSet &after,
                                    const std::vector<SecretArea> &secrets, bool isPartial)
{
    const std::vector<TypedPath> paths = typedPaths(before, after);
    return paths.empty() ? std::vector<PathCheck>()
                         : PathChecker(after, secrets, isPartial).checkAll(paths);
}

} // namespace sb::domain
