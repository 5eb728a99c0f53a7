// Finds prefixes of references that probably match more secrets than intended: `shop` also matches
// `shopping/cards`.
#pragma once

#include "shared/api/project.h"

#include <vector>

namespace sb::domain {

/// Returns a finding if the scope or selector has a prefix that does not end with a slash.
std::vector<api::LintFinding> lintPrefix(const api::Scope &scope);

/// Returns one finding for each such target.
std::vector<api::LintFinding> lintPrefixes(const std::vector<api::EnvironmentTarget> &targets);

} // namespace sb::domain
