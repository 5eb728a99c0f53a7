// Resolves the two names in a comparison to secrets or folders.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/api/comparison.h"
#include "shared/api/secret_name.h"

namespace sb::services {

/// The most secrets in one folder, and the most pairs in one comparison.
inline constexpr int maxComparedSecrets = 500;

struct ComparisonSide
{
    QString name = {};
    /// For a folder, the path is the prefix that its secrets share.
    domain::ScopeTarget place = {};
    bool isFolder = false;
    /// The present secrets that the caller may list, relative to the path of `place`. So a secret
    /// that is compared by itself has one empty path if it's present.
    QStringList paths = {};
    /// False for a folder that no discovery has listed in full.
    bool isDiscovered = true;

    [[nodiscard]] domain::ScopeTarget placeAt(const QString &path) const
    {
        domain::ScopeTarget inside{.location = place.location,
                                   .isDefaultMount = place.isDefaultMount,
                                   .storeId = place.storeId,
                                   .storeNames = place.storeNames};
        inside.location.effectiveRef += path;
        return inside;
    }
};

/// Returns why no secret can have this name, or an empty string if one can.
[[nodiscard]] QString validateComparedName(const QString &providerType, const QString &ref);

[[nodiscard]] core::Failure tooManySecretsToCompare();

/// Returns NotFound unless the caller may list both sides, and at least one has a known secret. May
/// also return InvalidTarget or ClusterAmbiguous.
[[nodiscard]] core::Result<std::pair<ComparisonSide, ComparisonSide>>
resolveSides(storage::Transaction &tx, const domain::Caller &caller, const api::SecretNames &names,
             const api::ComparisonInput &input);

} // namespace sb::services
