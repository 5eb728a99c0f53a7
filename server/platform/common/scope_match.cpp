#include "server/platform/common/scope_match.h"

#include "server/platform/common/selector_keys.h"
#include "server/platform/common/visible_text.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/api/typed_input.h"
#include "shared/api/unknown_name.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

/// Returns the UUID in its lowercase 36-character form, or std::nullopt if `text` isn't a UUID in
/// that form (ignoring case).
std::optional<QString> canonicalUuid(const QString &text)
{
    const QString lower = text.toLower();
    const QUuid uuid = QUuid::fromString(lower);
    if (uuid.isNull() || uuid.toString(QUuid::WithoutBraces) != lower)
        return std::nullopt;
    return lower;
}

} // namespace

ScopeTarget placeOf(const api::AccessRequest &request)
{
    return {.projectId = request.projectId,
            .environment = request.environment,
            .location = {.providerType = request.targetProviderType,
                         .clusterName = request.clusterName,
                         .kvMount = request.kvMount,
                         .effectiveRef = request.effectiveRef},
            .isOwned = request.isOwned,
            .environmentType = request.environmentType,
            .isDefaultMount = request.isDefaultMount,
            .storeId = request.storeId,
            .storeNames = request.storeNames};
}

const QStringList &scopeKeys()
{
    static const QStringList keys{u"project_id"_s,    u"environment"_s,       environmentTypeKey,
                                  u"provider_type"_s, u"secret_ref_prefix"_s, u"cluster_name"_s,
                                  u"kv_mount"_s};
    return keys;
}

std::optional<QString> placeValue(const ScopeTarget &place, const QString &key)
{
    if (key == u"project_id"_s)
        return place.projectId ? std::optional(place.projectId->toString(QUuid::WithoutBraces))
                               : std::nullopt;
    if (key == u"environment"_s)
        return place.environment;
    if (key == environmentTypeKey)
        return place.environmentType ? std::optional(place.environmentType->text()) : std::nullopt;
    if (key == u"provider_type"_s)
        return place.location.providerType;
    if (key == refPrefixKey)
        return place.location.effectiveRef;
    if (key == u"cluster_name"_s)
        return place.location.clusterName;
    if (key == u"kv_mount"_s)
        return place.location.kvMount;
    return std::nullopt;
}

bool ruleMatches(const ScopeTarget &place, const QString &key, const QString &rule)
{
    if (key == clusterKey && place.storeId)
        return !rule.isEmpty() && place.storeNames.contains(rule);
    const std::optional<QString> value = placeValue(place, key);
    if (!value || rule.isEmpty())
        return false;
    if (key == refPrefixKey)
        return value->startsWith(api::foldedName(place.location.providerType, rule));
    return *value == rule;
}

bool namesOwner(const Scope &scope)
{
    return scope.contains(projectKey) || scope.contains(environmentKey) ||
           scope.contains(environmentTypeKey);
}

bool namesPlace(const Scope &scope)
{
    return scope.contains(refPrefixKey) || scope.contains(clusterKey) || scope.contains(mountKey);
}

bool scopeCovers(const Scope &scope, const ScopeTarget &place)
{
    if (scope.empty())
        return true;
    if (place.location.kvMount && !place.isDefaultMount && !scope.contains(mountKey) &&
        !(place.isOwned && namesOwner(scope)))
        return false;
    return std::all_of(scope.begin(), scope.end(), [&](const auto &rule) {
        return ruleMatches(place, rule.first, rule.second);
    });
}

bool holdsFor(const Caller &identity, const QString &permission, const ScopeTarget &place)
{
    if (!identity.mayUse(permission))
        return false;
    return std::any_of(identity.grants.begin(), identity.grants.end(), [&](const Grant &grant) {
        return grant.permissions.contains(permission) && scopeCovers(grant.scope, place);
    });
}

core::Result<Scope> checkScope(const Scope &scope, const QString &pointer,
                               const QStringList &namedKeys)
{
    Scope checked;
    std::vector<core::ErrorDetail> faults;
    for (const auto &[key, rule] : scope) {
        QString value = rule;
        QString fault;
        if (!scopeKeys().contains(key))
            fault = core::unknownWord(u"key", key, namedKeys);
        else if (rule.isNull())
            fault = u"must be a string"_s;
        else if (value.isEmpty())
            fault = u"must not be empty"_s;
        else if (key == environmentTypeKey && !api::fromName<api::EnvironmentType>(value))
            fault = api::unknownName<api::EnvironmentType>(u"environment type", value);
        else if (key == refPrefixKey)
            fault = api::validateLeadingSlash(api::namePrefixOf(scope));
        else if (key == u"project_id"_s) {
            if (const auto uuid = canonicalUuid(value))
                value = *uuid;
            else
                fault = u"must be a UUID"_s;
        }
        if (!fault.isEmpty())
            faults.push_back({core::jsonPointer(pointer, key), fault});
        checked.emplace(key, value);
    }
    if (!faults.empty())
        return core::failure(
            core::Error{.code = core::ErrorCode::InvalidValue, .details = std::move(faults)});
    return checked;
}

std::vector<core::ErrorDetail> validateVisibleScope(const Scope &scope, const Scope &kept,
                                                    const QString &pointer)
{
    std::vector<core::ErrorDetail> faults;
    for (const auto &[key, value] : scope) {
        if (const auto old = kept.find(key); old != kept.end() && old->second == value)
            continue;
        QString fault;
        // A longer value could never match.
        if (value.toUtf8().size() > api::maxRefBytes)
            fault = u"must be at most %1 bytes"_s.arg(api::maxRefBytes);
        // Skip environment names. Those created under older rules may contain invisible characters,
        // and a scope must be able to name them exactly.
        else if (key != u"environment"_s)
            fault = validateVisible(value);
        if (!fault.isEmpty())
            faults.push_back({core::jsonPointer(pointer, key), fault});
    }
    return faults;
}

QJsonArray scopesForQuery(const Scope &scope)
{
    QJsonObject stored;
    for (const auto &[key, value] : scope)
        stored.insert(key, value);
    QJsonArray scopes{stored};
    const QString prefix = stored.value(refPrefixKey).toString();
    for (const QString &type : api::providerTypeNames()) {
        const QString folded = api::foldedName(type, prefix);
        if (folded == prefix || stored.value(providerKey).toString(type) != type)
            continue;
        QJsonObject twin = stored;
        twin.insert(providerKey, type);
        twin.insert(refPrefixKey, folded);
        scopes.append(twin);
    }
    return scopes;
}

Scope scopeFromStored(const QJsonObject &scope)
{
    Scope read;
    for (auto rule = scope.begin(); rule != scope.end(); ++rule)
        read.emplace(rule.key(), rule.value().toString());
    return read;
}

} // namespace sb::domain
