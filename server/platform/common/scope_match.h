// Matches grants and selectors against places, which are locations together with their project,
// environment and store. The SQL function sb_scope_covers applies the same rule in filters, and a
// test compares the two.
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
    /// True if one of the environment's targets covers the location. Otherwise, the place has no
    /// project or environment, unless it comes from a request of version 0.10.0 or earlier. Those
    /// could name any, which proves nothing about the location.
    bool isOwned = false;
    std::optional<api::OpenEnum<api::EnvironmentType>> environmentType = {};
    /// True if the location's mount is its store's default mount.
    bool isDefaultMount = false;
    /// Unset while the place has no store. In that case, rules match against the store name in the
    /// location.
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

/// Returns whether the place matches one rule: by equality, or by prefix for secret_ref_prefix. An
/// unset value, an unknown key and an empty rule never match. Prefixes are case-insensitive if the
/// store is.
bool ruleMatches(const ScopeTarget &place, const QString &key, const QString &rule);

/// Rewrites `scope` for SQL queries, which compare prefixes case-sensitively so that they can use
/// an index. Returns the scope itself, plus a lowercase copy for each case-insensitive store type.
/// Together, they cover the same places as `scope`.
QJsonArray scopesForQuery(const Scope &scope);

/// Returns whether the scope names a project, an environment or an environment type.
bool namesOwner(const Scope &scope);

/// Returns whether the scope names a path, a store or a mount.
bool namesPlace(const Scope &scope);

/// Returns whether a grant's scope covers the place. An empty scope covers everything. A non-empty
/// scope without kv_mount only covers a store's default mount, unless it names a project or
/// environment that owns the place.
bool scopeCovers(const Scope &scope, const ScopeTarget &place);

/// Returns whether one of the identity's grants has the permission and covers the place. If the
/// caller uses an API token, the token must also include the permission.
bool holdsFor(const Caller &identity, const QString &permission, const ScopeTarget &place);

/// Checks a submitted scope. Fails with 422 invalid_value and one detail per unknown key and per
/// value that is empty or not a string. project_id must be a UUID and is converted to lower case.
/// environment_type must be a known type. `pointer` refers to the scope.
core::Result<Scope> checkScope(const Scope &scope, const QString &pointer,
                               const QStringList &namedKeys = scopeKeys());

/// Returns one detail per value that is too long or has an invisible character that no writing
/// system needs, because no request can match such a value. Values that `kept` already contains are
/// not checked.
std::vector<core::ErrorDetail> validateVisibleScope(const Scope &scope, const Scope &kept,
                                                    const QString &pointer);

/// Reads a stored scope. A value that isn't a string becomes an empty value, which never matches,
/// so a corrupted scope can't widen a grant.
Scope scopeFromStored(const QJsonObject &scope);

} // namespace sb::domain
