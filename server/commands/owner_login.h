// Finds a database login for commands that must run as the table owner.
#pragma once

#include "server/commands/service_settings.h"

#include <functional>

namespace sb::app {

/// Returns a URL whose connections switch to `role` after the login.
[[nodiscard]] QString urlWithRole(const QString &url, QString role);

/// Calls `work` with a database URL, as the system user who can log in with it, and returns its
/// exit code. If there is no usable URL, prints why and returns an error code.
///
/// DATABASE_URL in the environment takes precedence, but must name the same database as a file
/// given with --env-file. Otherwise, the URL in the settings file is used if `isEnough` accepts it.
/// For users other than root, the file is only read if it's given with --env-file. If that URL
/// isn't enough, root logs in to the same database as the local PostgreSQL administrator, and
/// switches to the owner role.
[[nodiscard]] int asOwner(ServiceSettings &settings,
                          const std::function<bool(const QString &url)> &isEnough,
                          const std::function<int(const QString &url)> &work);

} // namespace sb::app
