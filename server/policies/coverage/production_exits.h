// Collects the folders that a change takes out of production, and words the warning about them.
#pragma once

#include "shared/api/coverage.h"

#include <vector>

namespace sb::domain {

struct ProductionExits
{
    std::vector<api::SecretFolder> folders = {};
    /// Some of the folders are missing because the caller may not list them.
    bool hasHiddenFolder = false;

    /// Empty if no folder leaves production.
    [[nodiscard]] QString warning() const;
};

} // namespace sb::domain
