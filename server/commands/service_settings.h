// Lets a command run with the settings and the user of the service.
#pragma once

#include "server/commands/command_line.h"
#include "server/commands/service_user.h"
#include "shared/core/result.h"

#include <memory>

namespace sb::app {

/// Replaces the settings in this environment with those of `line.envFile`, as systemd passes them
/// to the service. While the result lives, a root process runs as the service's user.
///
/// Returns nullptr and changes nothing when the file does not exist. The same applies when the
/// environment already sets `needed` or `needed`_FILE, as in a container. Throws like ServiceUser.
[[nodiscard]] core::Result<std::unique_ptr<ServiceUser>> becomeService(const CommandLine &line,
                                                                       const QString &needed);

/// Replaces the settings in this environment with those of the file, without switching users.
/// Returns the names of the settings that lost their value. Fails with Unavailable if the file
/// can't be read, and with InvalidValue if it is malformed.
[[nodiscard]] core::Result<QStringList> loadSettingsFile(const QString &path);

} // namespace sb::app
