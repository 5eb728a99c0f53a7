// Finds ref prefixes that match no secret, or probably more than intended: `shop` also matches
// `shopping/cards`.
#pragma once

#include "shared/api/project.h"

#include <vector>

namespace sb::domain {

/// Returns a finding if no secret name can start with the scope's or selector's prefix, or if the
/// prefix lacks a trailing slash even though the store type allows one.
std::vector<api::LintFinding> lintPrefix(const api::Scope &scope);

/// Like lintPrefix(), but returns one finding for each affected target.
std::vector<api::LintFinding> lintPrefixes(const std::vector<api::EnvironmentTarget> &targets);

} // namespace sb::domain
