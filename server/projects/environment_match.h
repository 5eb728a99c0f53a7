// Finds the project and environment of a request. A claimed location belongs to the environment
// that claims it, whatever the request states. So a requester cannot reach a weaker rule by leaving
// out the environment.
#pragma once

#include "server/platform/common/location.h"
#include "server/platform/common/scope_match.h"
#include "shared/api/project.h"
#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

struct EnvironmentClaim
{
    QUuid projectId = {};
    QString environment = {};
    /// With the name that its store has today, which is empty if the store has only aliases.
    api::EnvironmentTarget target = {};
    api::EnvironmentType environmentType = api::EnvironmentType::Other;
    /// Of the environment's watch. 0 if it has none.
    std::int64_t maxAgeSeconds = 0;
    QString projectName = {};

    bool operator==(const EnvironmentClaim &) const = default;
};

using api::ProjectEnvironment;

/// A target that names a cluster or mount does not match a location without one.
bool targetMatches(const api::EnvironmentTarget &target, const Location &location);

/// Returns whether `one` wins where both match. The longer prefix wins. Then the target that names
/// more of cluster and mount wins, and the cluster counts more than the mount.
bool isMorePrecise(const api::EnvironmentTarget &one, const api::EnvironmentTarget &other);

/// Returns the most precise matching claim, or nullptr.
const EnvironmentClaim *winningClaim(const std::vector<EnvironmentClaim> &claims,
                                     const Location &location);

/// Returns the place with the project and environment of its winning claim, if it has one.
ScopeTarget claimedPlace(ScopeTarget place, const std::vector<EnvironmentClaim> &claims);

/// Completes `sent` from the winning claim. Fails with 422 environment_mismatch when the two
/// disagree.
/// Fails with 422 cluster_ambiguous when another claim would win if the request named its cluster
/// or mount. An agent fills in an absent cluster or mount, so leaving it out must not lead to a
/// weaker rule.
core::Result<ProjectEnvironment>
completeProjectEnvironment(const ProjectEnvironment &sent, const Location &location,
                           const std::vector<EnvironmentClaim> &claims);

/// Returns every place that the request may refer to while it leaves out a cluster or mount that
/// claims name. Never empty.
std::vector<ScopeTarget> candidatePlaces(const ProjectEnvironment &sent, const Location &location,
                                         const std::vector<EnvironmentClaim> &claims);

/// Returns the stored spelling of the environment's name. Composed and decomposed accents are
/// treated as equal. Returns `sent` if no name matches.
QString spelledAsStored(const QString &sent, const QStringList &environments);

/// Checks a completed belonging against stored data: `project` has the id `projectId`, and
/// `environments` lists the names of its environments. Fails with 422 invalid_value for:
/// - an unknown or archived project
/// - an environment that the project does not have
/// - an environment without a project
core::Result<void> checkProjectEnvironment(const ProjectEnvironment &belonging,
                                           const std::optional<api::Project> &project,
                                           const QStringList &environments);

} // namespace sb::domain
