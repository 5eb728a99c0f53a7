// Rules for viewing and editing projects and environments, and for the locations that an
// environment may claim.
#pragma once

#include "server/platform/common/caller.h"
#include "server/projects/environment_match.h"
#include "shared/api/project.h"
#include "shared/core/result.h"

#include <vector>

#include <QString>
#include <QUuid>

namespace sb::domain {

/// Returns the scopes of all grants that apply to the identity. A user whose grants are all limited
/// to some projects or environments sees only those.
std::vector<Scope> scopesOf(const Caller &identity);

/// These two functions return whether one of the scopes applies to the project or environment.
bool maySeeProject(const std::vector<Scope> &scopes, const QUuid &projectId);
bool maySeeEnvironment(const std::vector<Scope> &scopes, const QUuid &projectId,
                       const QString &name);

/// Fails with 403 missing_permission unless the identity holds project.edit globally or for exactly
/// this project.
core::Result<void> checkMayEditProject(const Caller &identity, const QUuid &projectId);
/// Like checkMayEditProject(), but project.edit for just this environment is also enough.
core::Result<void> checkMayEditEnvironment(const Caller &identity, const QUuid &projectId,
                                           const QString &name);
/// Fails with 403 missing_permission if the change would take an environment out of production, and
/// therefore out of production's rules, unless the identity may edit policies.
core::Result<void> checkMayChangeType(const Caller &identity, api::EnvironmentType from,
                                      api::EnvironmentType to);

/// Checks the targets of an environment; at most 1,000 are allowed. Fails with 422 invalid_value
/// and one detail per invalid member. Fails with 409 conflict if two targets are the same location.
/// `pointer` refers to the list.
core::Result<void> checkTargets(const std::vector<api::EnvironmentTarget> &targets,
                                const QString &pointer);

/// Checks that a user doesn't take locations from environments that they may not edit. Fails with
/// 403 missing_permission unless one of these applies:
/// - The user holds project.edit globally.
/// - A project.edit grant covers the whole target, and its scope names part of the location.
/// - The target is inside an existing claim, and the user may edit every environment that it takes
///   locations from.
///
/// `claims` are the existing claims of all environments.
core::Result<void> checkMayClaim(const Caller &identity, const EnvironmentClaim &wanted,
                                 const std::vector<EnvironmentClaim> &claims);

} // namespace sb::domain
