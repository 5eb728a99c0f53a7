// Determines the project and environment of a secret. Only targets decide this, so a requester
// can't choose which rules and approvers apply.
#pragma once

#include "server/platform/common/location.h"
#include "server/platform/common/scope_match.h"
#include "shared/api/project.h"
#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QString>
#include <QUuid>

namespace sb::domain {

struct EnvironmentClaim
{
    QUuid projectId = {};
    QString environment = {};
    /// Uses the store's current name, which is empty if the store only has aliases.
    api::EnvironmentTarget target = {};
    api::EnvironmentType environmentType = api::EnvironmentType::Other;
    /// The maximum age from the environment's watch, or 0 if it has none.
    std::int64_t maxAgeSeconds = 0;
    QString projectName = {};

    bool operator==(const EnvironmentClaim &) const = default;
};

using api::ProjectEnvironment;

/// Returns whether the target covers the location. A target that names a cluster or mount doesn't
/// match a location without one.
bool targetMatches(const api::EnvironmentTarget &target, const Location &location);

/// Returns whether `one` wins over `other` where both match. The longer prefix wins. If the
/// prefixes are equally long, naming both cluster and mount beats naming only the cluster, which
/// beats naming only the mount, which beats naming neither.
bool isMorePrecise(const api::EnvironmentTarget &one, const api::EnvironmentTarget &other);

/// Returns the most precise matching claim, or nullptr.
const EnvironmentClaim *winningClaim(const std::vector<EnvironmentClaim> &claims,
                                     const Location &location);

/// Returns the place with the project and environment of its winning claim, if it has one.
ScopeTarget claimedPlace(ScopeTarget place, const std::vector<EnvironmentClaim> &claims);

/// Fails with 422 cluster_ambiguous if another claim would win had the request named that claim's
/// cluster or mount. An agent fills in a missing cluster or mount, so omitting one must not lead to
/// a weaker rule.
core::Result<void> checkUnambiguous(const Location &location,
                                    const std::vector<EnvironmentClaim> &claims);

/// Returns every place that the request could refer to. There can be several if the request omits
/// the cluster or mount, and some claims specify one. Never empty.
std::vector<ScopeTarget> candidatePlaces(const Location &location,
                                         const std::vector<EnvironmentClaim> &claims);

/// Checks the project and environment that a request specifies, if any, against those of its
/// secret. Fails with 422 environment_mismatch if they differ. In an environment's name, composed
/// and decomposed accents are treated as equal.
core::Result<void> checkExpectedOwner(const ProjectEnvironment &expected, const ScopeTarget &place);

/// Returns an environment_mismatch error that doesn't say whether the secret belongs to another
/// environment or to none.
core::Failure notInTargets(const ProjectEnvironment &expected);

} // namespace sb::domain
