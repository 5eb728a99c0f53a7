// Reads the environment variables listed in docs/configuration.md.
#pragma once

#include "server/config/server_config.h"
#include "shared/outbound/proxy.h"

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::config {

struct EnvironmentReading
{
    ServerConfig config = {};
    /// Pass this to outbound::useProxy().
    std::shared_ptr<const outbound::Proxy> proxy = {};
    /// One sentence per problem. The program must not start if there are any.
    QStringList problems = {};
    /// True if a setting refers to a file that is missing or unusable. That can be fixed without
    /// changing the settings, so a later attempt may succeed. Other entries in `problems` may be
    /// side effects of that file.
    bool hasProblemInFile = false;
    QStringList warnings = {};
};

[[nodiscard]] EnvironmentReading readEnvironment(const QProcessEnvironment &environment);

/// Reads only the database settings and SB_ENV, for commands that use nothing else. Typos in other
/// settings are problems too, but missing settings and files are not.
[[nodiscard]] EnvironmentReading readDatabaseSettings(const QProcessEnvironment &environment);

/// Returns the unknown names and malformed values that would keep a server from starting. Does not
/// open the files that the settings refer to.
[[nodiscard]] QStringList typosIn(const QProcessEnvironment &environment);

/// Returns the names of the server's settings.
[[nodiscard]] QStringList settingNames();

/// Returns the variables that may contain a secret. They must be removed from the environment
/// before a child process inherits it.
[[nodiscard]] const QStringList &secretVariables();

} // namespace sb::config
