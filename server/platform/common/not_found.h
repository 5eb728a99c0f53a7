// Errors for IDs that don't match any object.
#pragma once

#include "shared/core/result.h"

namespace sb::services {

/// For objects that every caller of the route may see.
[[nodiscard]] inline core::Failure notFound(QStringView what)
{
    return core::failure(core::ErrorCode::NotFound,
                         QStringLiteral("There is no %1 with this ID.").arg(what));
}

/// For objects that only some callers may see. The response doesn't reveal whether the object
/// exists.
[[nodiscard]] inline core::Failure notVisible(QStringView what)
{
    return core::failure(
        core::ErrorCode::NotFound,
        QStringLiteral("There is no %1 with this ID, or you do not have permission to view it.")
            .arg(what));
}

} // namespace sb::services
