// Finds prefixes of references that match no secret, or probably more than intended: `shop` also
// matches `shopping/cards`.
#pragma once

#include "server/platform/common/caller.h"
#include "shared/api/project.h"

#include <vector>

namespace sb::domain {

/// Returns a finding if no name can begin with the prefix of the scope or selector, or if the
/// prefix lacks a slash that its type of store allows.
std::vector<api::LintFinding> lintPrefix(const api::Scope &scope);

/// The same for a grant. Also finds one that lets people request within a project, but has no
/// prefix.
std::vector<api::LintFinding> lintGrant(const Grant &grant);

/// Returns one finding for each such target.
std::vector<api::LintFinding> lintPrefixes(const std::vector<api::EnvironmentTarget> &targets);

} // namespace sb::domain
