// Rules for an environment's monitoring settings, which the code calls its watch.
#pragma once

#include "shared/api/project.h"
#include "shared/core/result.h"

#include <optional>

#include <QStringList>

namespace sb::domain {

/// Unset members keep their current value.
struct WatchEdit
{
    std::optional<std::int64_t> maxAgeSeconds = {};
    std::optional<bool> outsideChanges = {};
    std::optional<QStringList> notificationChannels = {};
};

/// Returns the watch after the edit, or nullopt if everything is off and no channel is left. Fails
/// with 422 invalid_value.
core::Result<std::optional<api::WatchRule>>
editedWatch(const std::optional<api::WatchRule> &current, const WatchEdit &edit);

} // namespace sb::domain
