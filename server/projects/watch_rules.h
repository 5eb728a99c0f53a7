// Rules for what the server watches in an environment.
#pragma once

#include "shared/api/project.h"
#include "shared/core/result.h"

#include <optional>

#include <QStringList>

namespace sb::domain {

/// An absent member stays as it is.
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
