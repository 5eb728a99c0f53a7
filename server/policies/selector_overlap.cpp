#include "server/policies/selector_overlap.h"

#include "server/platform/common/location.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/policy_resolution.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <optional>
#include <set>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::Environment;
using api::Project;
using api::Selector;

namespace {

/// Returns the selector's value for `key`, or null if it has none.
const QString *ruleOf(const Selector &selector, const QString &key)
{
    const auto rule = selector.find(key);
    return rule == selector.end() ? nullptr : &rule->second;
}

/// Returns the selector's provider type, or null. Only Vault has mounts, so a condition on kv_mount
/// implies the type.
const QString *providerOf(const Selector &selector)
{
    static const QString vault = u"vault"_s;
    if (selector.contains(mountKey) && !selector.contains(providerKey))
        return &vault;
    return ruleOf(selector, providerKey);
}

/// Returns whether `text` starts with `prefix`, using the case rules of this store type.
/// `providerType` may be null.
bool beginsWith(const QString &text, const QString &prefix, const QString *providerType)
{
    if (!providerType)
        return text.startsWith(prefix);
    return api::foldedName(*providerType, text).startsWith(api::foldedName(*providerType, prefix));
}

/// A selector's conditions on project and environment, looked up once so that they can be tested
/// against many environments.
class Rules
{
public:
    explicit Rules(const Selector &selector)
        : m_environment(ruleOf(selector, environmentKey)),
          m_type(ruleOf(selector, environmentTypeKey)),
          m_knownType(m_type ? api::fromName<api::EnvironmentType>(*m_type) : std::nullopt)
    {
        // Project IDs are compared as strings elsewhere, so only the canonical form of an ID
        // matches.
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

    [[nodiscard]] bool nameProject() const { return m_project.has_value(); }

private:
    const QString *m_environment;
    const QString *m_type;
    std::optional<api::EnvironmentType> m_knownType;
    /// Unset if the selector names no project. A null ID matches nothing.
    std::optional<QUuid> m_project;
};

QString validateProjectEnvironment(const Selector &selector, const std::vector<Project> &projects,
                                   const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    const auto isActive = [&](const auto &isSelected) {
        return std::any_of(projects.begin(), projects.end(), [&](const Project &project) {
            return project.isActive() && isSelected(project);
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
    return u"%1 environment%2%3."_s.arg(type && rules.nameProject() ? u"This project has no"_s
                                                                    : u"No active project has an"_s,
                                        environment ? u' ' + core::quoted(*environment) : QString(),
                                        type ? u" of type "_s + core::quoted(*type) : QString());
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

QString validateSelector(const Selector &selector, const std::vector<Project> &projects,
                         const std::vector<Environment> &environments)
{
    for (const auto &[key, value] : selector) {
        if (!selectorKeys().contains(key))
            return core::unknownWord(u"selector key", key, selectorKeys());
        if (value.isEmpty())
            return u"The selector's %1 is empty."_s.arg(key);
    }
    if (selector.contains(mountKey) && !api::hasMounts(*providerOf(selector)))
        return u"Only the vault provider type supports kv_mount."_s;
    if (const QString *prefix = ruleOf(selector, refPrefixKey)) {
        const QString *provider = providerOf(selector);
        const QString fault = validateRefPrefix(*prefix, provider ? *provider : QString());
        if (!fault.isEmpty())
            return u"The secret_ref_prefix %1 %2."_s.arg(core::quoted(*prefix), fault);
    }
    if (QString dead = api::validateNamePrefix(api::namePrefixOf(selector)); !dead.isEmpty())
        return dead;
    return validateProjectEnvironment(selector, projects, environments);
}

bool matchesAnyTarget(const Selector &selector, const std::vector<Environment> &environments)
{
    const Rules rules(selector);
    return std::ranges::any_of(environments, [&](const Environment &environment) {
        return !environment.targets.empty() && rules.match(environment);
    });
}

} // namespace sb::domain
