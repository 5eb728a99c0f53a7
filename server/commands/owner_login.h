// Finds the way to the database for commands that need the owner of its tables.
#pragma once

#include "server/commands/service_settings.h"

#include <functional>

namespace sb::app {

/// Returns a URL whose connections switch to `role` after the login.
[[nodiscard]] QString urlWithRole(const QString &url, QString role);

/// Calls `work` with a URL, as the system user who may log in with it. Returns its exit code, or
/// prints why there is no URL and returns another one.
///
/// DATABASE_URL of the environment comes first. Without it, the URL in the settings file is used if
/// `isEnough` accepts it. Users other than root only get a file that they name. If that URL isn't
/// enough, root logs in to the same database as the administrator of PostgreSQL on this machine,
/// and switches to the owner.
[[nodiscard]] int asOwner(ServiceSettings &settings,
                          const std::function<bool(const QString &url)> &isEnough,
                          const std::function<int(const QString &url)> &work);

} // namespace sb::app
