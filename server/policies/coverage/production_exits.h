// Collects the folders that a change takes out of production, and builds the warning about them.
#pragma once

#include "shared/api/coverage.h"

#include <vector>

namespace sb::domain {

struct ProductionExits
{
    std::vector<api::SecretFolder> folders = {};
    /// True if `folders` omits some that the caller may not list.
    bool hasHiddenFolder = false;

    /// Empty if no folder leaves production.
    [[nodiscard]] QString warning() const;
};

} // namespace sb::domain
