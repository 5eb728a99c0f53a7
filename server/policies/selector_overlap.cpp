#include "server/policies/selector_overlap.h"

#include "server/platform/common/location.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/policy_resolution.h"
#include "server/projects/environment_match.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <optional>
#include <set>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::Environment;
using api::EnvironmentTarget;
using api::Project;
using api::Selector;

namespace {

/// Returns null without a rule for the key.
const QString *ruleOf(const Selector &selector, const QString &key)
{
    const auto rule = selector.find(key);
    return rule == selector.end() ? nullptr : &rule->second;
}

/// Only vault has mounts, so a rule for kv_mount implies the provider type.
const QString *providerOf(const Selector &selector)
{
    static const QString vault = u"vault"_s;
    if (selector.contains(mountKey) && !selector.contains(providerKey))
        return &vault;
    return ruleOf(selector, providerKey);
}

/// Returns whether `text` begins with `prefix` in the stores of this type, which may be null.
bool beginsWith(const QString &text, const QString &prefix, const QString *providerType)
{
    if (!providerType)
        return text.startsWith(prefix);
    return api::foldedName(*providerType, text).startsWith(api::foldedName(*providerType, prefix));
}

/// The rules of a selector, looked up once for a search through all environments.
class Rules
{
public:
    explicit Rules(const Selector &selector)
        : m_environment(ruleOf(selector, environmentKey)),
          m_type(ruleOf(selector, environmentTypeKey)),
          m_knownType(m_type ? api::fromWord<api::EnvironmentType>(*m_type) : std::nullopt),
          m_prefix(ruleOf(selector, refPrefixKey)), m_cluster(ruleOf(selector, clusterKey)),
          m_mount(ruleOf(selector, mountKey))
    {
        // Projects are compared as text elsewhere, so only the usual form of an id matches.
        if (const QString *project = ruleOf(selector, projectKey)) {
            const QUuid id = QUuid::fromString(*project);
            m_project = id.toString(QUuid::WithoutBraces) == *project ? id : QUuid();
        }
    }

    [[nodiscard]] bool match(const Project &project) const
    {
        return !m_project || project.id == *m_project;
    }

    [[nodiscard]] bool match(const Environment &environment) const
    {
        return (!m_project || environment.projectId == *m_project) &&
               (!m_type || (m_knownType && environment.type == *m_knownType)) &&
               (!m_environment || environment.name == *m_environment);
    }

    /// Returns whether the target matches everything that the selector matches. Ignores provider
    /// type, project and environment.
    [[nodiscard]] bool areClaimedBy(const EnvironmentTarget &target) const
    {
        return (!target.clusterName || (m_cluster && *target.clusterName == *m_cluster)) &&
               (!target.kvMount || (m_mount && *target.kvMount == *m_mount)) &&
               beginsWith(prefix(), target.secretRefPrefix, &target.providerType);
    }

    /// Returns whether the target matches something that the selector matches.
    [[nodiscard]] bool meet(const EnvironmentTarget &target) const
    {
        return (beginsWith(prefix(), target.secretRefPrefix, &target.providerType) ||
                beginsWith(target.secretRefPrefix, prefix(), &target.providerType)) &&
               (!target.clusterName || !m_cluster || *target.clusterName == *m_cluster) &&
               (!target.kvMount || !m_mount || *target.kvMount == *m_mount);
    }

    [[nodiscard]] bool nameProject() const { return m_project.has_value(); }

private:
    [[nodiscard]] QString prefix() const { return m_prefix ? *m_prefix : QString(); }

    const QString *m_environment;
    const QString *m_type;
    std::optional<api::EnvironmentType> m_knownType;
    const QString *m_prefix;
    const QString *m_cluster;
    const QString *m_mount;
    /// A null id matches nothing.
    std::optional<QUuid> m_project;
};

/// Returns a selector for what both match. They must overlap.
Selector bothOf(const Selector &one, const Selector &other)
{
    Selector both = one;
    both.insert(other.begin(), other.end());
    // Of two prefixes, the longer one is within the other.
    if (const QString *prefix = ruleOf(other, refPrefixKey);
        prefix && prefix->size() > both[refPrefixKey].size())
        both[refPrefixKey] = *prefix;
    return both;
}

/// Returns whether an environment that the selector matches claims some of its places in a mount.
bool ownsSome(const Selector &selector, const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    const auto isMet = [&](const EnvironmentTarget &target) {
        return api::hasMounts(target.providerType) && rules.meet(target);
    };
    return std::any_of(environments.begin(), environments.end(), [&](const Environment &each) {
        return rules.match(each) && std::any_of(each.targets.begin(), each.targets.end(), isMet);
    });
}

QString validateProjectEnvironment(const Selector &selector, const std::vector<Project> &projects,
                                   const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    const auto isActive = [&](const auto &isMeant) {
        return std::any_of(projects.begin(), projects.end(), [&](const Project &project) {
            return project.isActive() && isMeant(project);
        });
    };
    if (rules.nameProject() &&
        !isActive([&](const Project &project) { return rules.match(project); }))
        return u"There is no active project with this project_id."_s;
    const QString *environment = ruleOf(selector, environmentKey);
    const QString *type = ruleOf(selector, environmentTypeKey);
    const bool exists =
        (!environment && !type) ||
        std::any_of(environments.begin(), environments.end(), [&](const Environment &one) {
            return rules.match(one) &&
                   isActive([&](const Project &project) { return project.id == one.projectId; });
        });
    if (exists)
        return {};
    return u"%1 environment%2%3."_s.arg(
        type && rules.nameProject() ? u"This project has no"_s : u"No active project has an"_s,
        environment ? u' ' + core::quoted(*environment) : QString(),
        type ? u" of the type "_s + core::quoted(*type) : QString());
}

/// Returns another environment that owns everything the selector matches for this provider type.
/// nullptr if there is none.
const Environment *foreignOwner(const Selector &selector, const QString &providerType,
                                const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    const auto targetsAny = [&](const Environment &environment, const auto &isWanted) {
        return std::any_of(environment.targets.begin(), environment.targets.end(),
                           [&](const EnvironmentTarget &target) {
                               return target.providerType == providerType && isWanted(target);
                           });
    };
    const auto isTakenBack = [&](const EnvironmentTarget &foreign) {
        return std::any_of(environments.begin(), environments.end(), [&](const Environment &own) {
            return rules.match(own) && targetsAny(own, [&](const EnvironmentTarget &target) {
                       return rules.meet(target) && isMorePrecise(target, foreign);
                   });
        });
    };
    const auto owner =
        std::find_if(environments.begin(), environments.end(), [&](const Environment &other) {
            return !other.targets.empty() && !rules.match(other) &&
                   targetsAny(other, [&](const EnvironmentTarget &target) {
                       return rules.areClaimedBy(target) && !isTakenBack(target);
                   });
        });
    return owner == environments.end() ? nullptr : &*owner;
}

/// Returns the provider types that the selector can match, limited to those that environments
/// claim.
QStringList providersInUse(const Selector &selector, const std::vector<Environment> &environments)
{
    if (const QString *provider = providerOf(selector))
        return {*provider};
    QStringList claimed;
    for (const Environment &environment : environments) {
        for (const EnvironmentTarget &target : environment.targets) {
            if (!claimed.contains(target.providerType))
                claimed.append(target.providerType);
        }
    }
    return claimed;
}

QString validateClaims(const Selector &selector, const std::vector<Environment> &environments)
{
    const Environment *owner = nullptr;
    for (const QString &provider : providersInUse(selector, environments)) {
        owner = foreignOwner(selector, provider, environments);
        if (!owner)
            return {};
    }
    return owner ? u"The environment %1 claims all locations that the selector matches."_s.arg(
                       core::quoted(owner->name))
                 : QString();
}

} // namespace

bool covers(const Selector &whole, const Selector &part)
{
    return std::all_of(whole.begin(), whole.end(), [&](const auto &rule) {
        const auto &[key, value] = rule;
        const QString *own = key == providerKey ? providerOf(part) : ruleOf(part, key);
        if (!own || value.isEmpty())
            return false;
        return key == refPrefixKey ? beginsWith(*own, value, providerOf(part)) : *own == value;
    });
}

bool mayOverlap(const Selector &one, const Selector &other)
{
    return std::all_of(one.begin(), one.end(), [&](const auto &rule) {
        const auto &[key, value] = rule;
        const QString *own = key == providerKey ? providerOf(other) : ruleOf(other, key);
        if (!own)
            return !value.isEmpty();
        if (key != refPrefixKey)
            return *own == value;
        const QString *provider = providerOf(one) ? providerOf(one) : providerOf(other);
        return beginsWith(*own, value, provider) || beginsWith(value, *own, provider);
    });
}

Selector withImpliedType(Selector selector, const std::vector<Environment> &environments)
{
    if (!selector.contains(environmentKey))
        return selector;
    const Rules rules(selector);
    std::set<QString> types;
    for (const Environment &environment : environments) {
        if (rules.match(environment))
            types.insert(environment.type.text());
    }
    if (types.size() == 1)
        selector.emplace(environmentTypeKey, *types.begin());
    return selector;
}

bool mayBeFor(const Selector &selector, const Environment &environment)
{
    const Rules rules(selector);
    const QString *provider = providerOf(selector);
    const auto isMet = [&](const EnvironmentTarget &target) {
        return (!provider || *provider == target.providerType) && rules.meet(target);
    };
    return rules.match(environment) &&
           (environment.targets.empty() ||
            std::any_of(environment.targets.begin(), environment.targets.end(), isMet));
}

bool mayMeet(const Selector &scope, const Selector &selector,
             const std::vector<Environment> &environments)
{
    if (!mayOverlap(scope, selector))
        return false;
    // One may name a type, and the other a project or an environment that does not have it.
    if (namesOwner(scope) &&
        scope.contains(environmentTypeKey) != selector.contains(environmentTypeKey)) {
        const Selector both = bothOf(scope, selector);
        const Rules rules(both);
        if (std::none_of(environments.begin(), environments.end(),
                         [&](const Environment &one) { return rules.match(one); }))
            return false;
    }
    return scope.empty() || scope.contains(mountKey) || !selector.contains(mountKey) ||
           (namesOwner(scope) && ownsSome(bothOf(scope, selector), environments));
}

bool meetsAll(const Selector &scope, const Selector &selector,
              const std::vector<Environment> &environments)
{
    const QString *provider = providerOf(selector);
    const bool mayHaveMount = !provider || api::hasMounts(*provider);
    // An environment with targets takes no requests for other places.
    const auto areAllOwned = [&] {
        return (selector.contains(environmentKey) || selector.contains(environmentTypeKey)) &&
               claimsLocations(selector, environments);
    };
    return scope.empty() ||
           ((scope.contains(mountKey) || !mayHaveMount || (namesOwner(scope) && areAllOwned())) &&
            covers(scope, scope.contains(environmentTypeKey)
                              ? withImpliedType(selector, environments)
                              : selector));
}

QString validateSelector(const Selector &selector, const std::vector<Project> &projects,
                         const std::vector<Environment> &environments)
{
    for (const auto &[key, value] : selector) {
        if (!selectorKeys().contains(key))
            return core::unknownWord(u"key of the selector", key, selectorKeys());
        if (value.isEmpty())
            return u"The %1 of the selector is empty."_s.arg(key);
    }
    if (selector.contains(mountKey) && !api::hasMounts(*providerOf(selector)))
        return u"Only the provider type vault has a kv_mount."_s;
    if (const QString *prefix = ruleOf(selector, refPrefixKey)) {
        const QString *provider = providerOf(selector);
        const QString fault = validateRefPrefix(*prefix, provider ? *provider : QString());
        if (!fault.isEmpty())
            return u"The secret_ref_prefix %1 %2."_s.arg(core::quoted(*prefix), fault);
    }
    if (QString dead = api::validateNamePrefix(api::namePrefixOf(selector)); !dead.isEmpty())
        return dead;
    const QString fault = validateProjectEnvironment(selector, projects, environments);
    return fault.isEmpty() ? validateClaims(selector, environments) : fault;
}

bool claimsLocations(const Selector &selector, const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    bool isAny = false;
    for (const Environment &environment : environments) {
        if (!rules.match(environment))
            continue;
        if (environment.targets.empty())
            return false;
        isAny = true;
    }
    return isAny;
}

bool mustNameMount(const Selector &selector, const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    const auto namesMount = [&](const EnvironmentTarget &target) {
        return target.kvMount && rules.areClaimedBy(target);
    };
    return std::ranges::any_of(environments, [&](const Environment &one) {
        return std::ranges::any_of(one.targets, namesMount);
    });
}

} // namespace sb::domain
