#include "server/projects/project_rules.h"

#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "shared/api/provider_types.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::EnvironmentTarget;

namespace {

constexpr std::size_t maxTargets = 1000;

bool allowsValue(const Scope &scope, const QString &key, const QString &value)
{
    const auto rule = scope.find(key);
    return rule == scope.end() || rule->second == value;
}

QString idText(const QUuid &id)
{
    return id.toString(QUuid::WithoutBraces);
}

core::Failure notCovered(const QString &what)
{
    return core::failure(core::ErrorCode::MissingPermission,
                         u"You need the permission project.edit for this %1."_s.arg(what));
}

/// Returns the scopes of all project.edit grants. Empty if the API token does not include
/// project.edit.
std::vector<Scope> editScopes(const Caller &identity)
{
    const QString &edit = model::permissions::projectEdit;
    std::vector<Scope> scopes;
    if (identity.tokenPermissions && !identity.tokenPermissions->contains(edit))
        return scopes;
    for (const Grant &grant : identity.grants) {
        if (grant.permissions.contains(edit))
            scopes.push_back(grant.scope);
    }
    return scopes;
}

/// Returns whether the scope has no keys other than these.
bool isWithin(const Scope &scope, const QStringList &keys)
{
    return std::all_of(scope.begin(), scope.end(),
                       [&](const auto &rule) { return keys.contains(rule.first); });
}

bool editsEnvironment(const Scope &scope, const QUuid &projectId, const QString &name)
{
    return isWithin(scope, {projectKey, environmentKey}) &&
           allowsValue(scope, projectKey, idText(projectId)) &&
           allowsValue(scope, environmentKey, name);
}

/// Returns the target's place, in which the prefix represents all refs that start with it. The
/// place isn't marked as owned, because the environment hasn't claimed it yet.
ScopeTarget placeOf(const EnvironmentClaim &claim)
{
    return {.projectId = claim.projectId,
            .environment = claim.environment,
            .location = {.providerType = claim.target.providerType,
                         .clusterName = claim.target.clusterName,
                         .kvMount = claim.target.kvMount,
                         .effectiveRef = claim.target.secretRefPrefix}};
}

/// Returns whether the wanted target could take locations from the claimed one. Longer prefixes
/// win.
bool drawsFrom(const EnvironmentTarget &wanted, const EnvironmentTarget &claimed)
{
    const auto agree = [](const auto &one, const auto &other) {
        return !one || !other || *one == *other;
    };
    return wanted.providerType == claimed.providerType &&
           agree(wanted.clusterName, claimed.clusterName) &&
           agree(wanted.kvMount, claimed.kvMount) &&
           wanted.secretRefPrefix.startsWith(claimed.secretRefPrefix);
}

QString validateMount(const EnvironmentTarget &target)
{
    if (!api::hasMounts(target.providerType))
        return u"must be omitted: only vault stores have mounts"_s;
    return validateMountPath(*target.kvMount);
}

QString validatePrefix(const EnvironmentTarget &target)
{
    // A target may claim a whole cluster or mount. Without either, an empty prefix would claim all
    // secrets of a provider type, probably by mistake.
    if (target.secretRefPrefix.isEmpty())
        return target.clusterName || target.kvMount
                   ? QString()
                   : u"must not be empty unless cluster_name or kv_mount is set"_s;
    // Require the case-folded form. Otherwise, two environments could claim the same secrets with
    // different spellings.
    if (const QString folded = api::foldedName(target.providerType, target.secretRefPrefix);
        folded != target.secretRefPrefix)
        return u"must be lowercase because this store is case-insensitive. Use %1"_s.arg(
            core::quoted(folded));
    return validateRefPrefix(target.secretRefPrefix, target.providerType);
}

} // namespace

std::vector<Scope> scopesOf(const Caller &identity)
{
    std::vector<Scope> scopes;
    for (const Grant &grant : identity.grants) {
        const bool counts = !identity.tokenPermissions ||
                            std::any_of(grant.permissions.begin(), grant.permissions.end(),
                                        [&](const QString &permission) {
                                            return identity.tokenPermissions->contains(permission);
                                        });
        if (counts)
            scopes.push_back(grant.scope);
    }
    return scopes;
}

bool maySeeProject(const std::vector<Scope> &scopes, const QUuid &projectId)
{
    return std::any_of(scopes.begin(), scopes.end(), [&](const Scope &scope) {
        return allowsValue(scope, projectKey, idText(projectId));
    });
}

bool maySeeEnvironment(const std::vector<Scope> &scopes, const QUuid &projectId,
                       const QString &name)
{
    return std::any_of(scopes.begin(), scopes.end(), [&](const Scope &scope) {
        return allowsValue(scope, projectKey, idText(projectId)) &&
               allowsValue(scope, environmentKey, name);
    });
}

core::Result<void> checkMayEditProject(const Caller &identity, const QUuid &projectId)
{
    for (const Scope &scope : editScopes(identity)) {
        if (isWithin(scope, {projectKey}) && allowsValue(scope, projectKey, idText(projectId)))
            return {};
    }
    return notCovered(u"project"_s);
}

core::Result<void> checkMayEditEnvironment(const Caller &identity, const QUuid &projectId,
                                           const QString &name)
{
    for (const Scope &scope : editScopes(identity)) {
        if (editsEnvironment(scope, projectId, name))
            return {};
    }
    return notCovered(u"environment"_s);
}

core::Result<void> checkMayChangeType(const Caller &identity, api::EnvironmentType from,
                                      api::EnvironmentType to)
{
    if (from != api::EnvironmentType::Prod || to == from ||
        identity.holdsGlobally(model::permissions::policyEdit))
        return {};
    return core::failure(
        core::ErrorCode::MissingPermission,
        u"Production policies would no longer apply to this environment. To make this change, you "
        u"need the permission policy.edit, granted without a scope."_s);
}

core::Result<void> checkTargets(const std::vector<EnvironmentTarget> &targets,
                                const QString &pointer)
{
    if (targets.size() > maxTargets)
        return core::failure(core::ErrorCode::InvalidValue,
                             u"must have at most %1 entries"_s.arg(maxTargets), pointer);
    core::Error error{.code = core::ErrorCode::InvalidValue};
    for (std::size_t at = 0; at < targets.size(); ++at) {
        const EnvironmentTarget &target = targets[at];
        const QString place = core::jsonPointer(pointer, QString::number(at));
        const auto judge = [&](const QString &member, const QString &fault) {
            if (!fault.isEmpty())
                error.details.push_back({core::jsonPointer(place, member), fault});
        };
        if (!api::providerTypeNames().contains(target.providerType))
            judge(u"provider_type"_s, api::unknownProviderType(target.providerType));
        if (target.clusterName)
            judge(u"cluster_name"_s, validateClusterName(*target.clusterName));
        if (target.kvMount)
            judge(u"kv_mount"_s, validateMount(target));
        judge(u"secret_ref_prefix"_s, validatePrefix(target));
    }
    if (!error.details.empty())
        return core::failure(std::move(error));
    for (std::size_t at = 0; at < targets.size(); ++at) {
        const auto self = targets.begin() + static_cast<std::ptrdiff_t>(at);
        if (std::find(targets.begin(), self, *self) != self)
            return core::failure(core::ErrorCode::Conflict, u"This location is listed twice."_s,
                                 core::jsonPointer(pointer, QString::number(at)));
    }
    return {};
}

core::Result<void> checkMayClaim(const Caller &identity, const EnvironmentClaim &wanted,
                                 const std::vector<EnvironmentClaim> &claims)
{
    const std::vector<Scope> scopes = editScopes(identity);
    const ScopeTarget place = placeOf(wanted);
    // A claim exposes secrets to everyone who has a role for the environment. Without a mount, it
    // covers the secrets in all mounts, which no scoped grant does.
    const bool isForAllMounts =
        api::hasMounts(wanted.target.providerType) && !wanted.target.kvMount.has_value();
    const EnvironmentClaim *within = winningClaim(claims, place.location);
    const bool isAllowed = std::any_of(scopes.begin(), scopes.end(), [&](const Scope &scope) {
        const bool namesLocation = !isWithin(scope, {projectKey, environmentKey});
        return scope.empty() || (namesLocation && !isForAllMounts && scopeCovers(scope, place)) ||
               (within && std::none_of(claims.begin(), claims.end(), [&](const auto &claim) {
                    return drawsFrom(wanted.target, claim.target) &&
                           !editsEnvironment(scope, claim.projectId, claim.environment);
                }));
    });
    if (!isAllowed)
        return notCovered(u"location"_s);
    return {};
}

} // namespace sb::domain
