// Matches grants and selectors against places. The SQL function sb_scope_covers applies the same
// rule in filters. A test compares the two.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/location.h"
#include "shared/api/access_request.h"
#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QJsonArray>
#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

/// The properties of a request that scopes can refer to.
struct ScopeTarget
{
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    Location location = {};
    /// A target of the environment claims the location. Otherwise, project and environment are only
    /// what the requester has named, and prove nothing about the location.
    bool isOwned = false;
    std::optional<api::OpenEnum<api::EnvironmentType>> environmentType = {};
    /// The mount of the location is the default mount of its store.
    bool isDefaultMount = false;
    /// Unset while the place has no store. Rules then see the name in the location.
    std::optional<QUuid> storeId = {};
    /// The name and the aliases of that store. A rule may use any of them.
    QStringList storeNames = {};

    bool operator==(const ScopeTarget &) const = default;
};

ScopeTarget placeOf(const api::AccessRequest &request);

const QStringList &scopeKeys();

/// Returns the place's value for a scope key. For secret_ref_prefix this is the effective ref.
/// nullopt if the value is unset or the key is unknown.
std::optional<QString> placeValue(const ScopeTarget &place, const QString &key);

/// Returns whether the place matches one rule: equal, or for secret_ref_prefix a prefix. An unset
/// value, an unknown key and an empty rule never match. A prefix ignores case if the store does.
bool ruleMatches(const ScopeTarget &place, const QString &key, const QString &rule);

/// Returns scopes that cover the same as `scope` in SQL that compares prefixes exactly: the scope,
/// and a copy in lower case for stores that ignore case. Such SQL can use an index.
QJsonArray scopesForQuery(const Scope &scope);

/// Returns whether the scope names a project, an environment or a type of environments.
bool namesOwner(const Scope &scope);

/// Returns whether the scope names a path, a store or a mount.
bool namesPlace(const Scope &scope);

/// Returns whether a grant's scope covers the place. An empty scope covers everything. Any other
/// scope without kv_mount covers the default mount of a store. It covers places in another mount
/// only if it names a project or environment that owns them.
bool scopeCovers(const Scope &scope, const ScopeTarget &place);

/// Returns whether a grant of the identity has the permission and covers the place. An API token
/// must include the permission.
bool holdsFor(const Caller &identity, const QString &permission, const ScopeTarget &place);

/// Checks a submitted scope. Fails with 422 invalid_value and one detail per unknown key and per
/// value that is empty or not a string. project_id must be a UUID and is converted to lower case.
/// environment_type must be a known type. `pointer` refers to the scope.
core::Result<Scope> checkScope(const Scope &scope, const QString &pointer,
                               const QStringList &namedKeys = scopeKeys());

/// Returns one detail per value that is too long or has an invisible character that no script
/// needs. No request can match such a value. Values that `kept` already contains are not checked.
std::vector<core::ErrorDetail> validateVisibleScope(const Scope &scope, const Scope &kept,
                                                    const QString &pointer);

/// Reads a stored scope. A value that is not a string becomes an empty value, which never matches.
/// So a damaged scope cannot widen a grant.
Scope scopeFromStored(const QJsonObject &scope);

} // namespace sb::domain
