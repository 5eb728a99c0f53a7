// Finds the projects and environments that rules or grants use, but that contain no secrets because
// they have no targets.
#pragma once

#include "server/policies/coverage/place_search.h"

namespace sb::domain {

/// A policy, grant or GitOps mapping that names a project, an environment or an environment type.
struct EnvironmentUse
{
    /// For example, `the rule “production”`.
    QString user = {};
    Bounds bounds = {};
};

/// Returns a finding for each used environment without targets, and for each used project without
/// environments. Archived projects are ignored.
[[nodiscard]] std::vector<api::LintFinding>
findMissingTargets(const std::vector<api::Project> &projects,
                   const std::vector<api::Environment> &environments,
                   const std::vector<EnvironmentUse> &uses);

} // namespace sb::domain
