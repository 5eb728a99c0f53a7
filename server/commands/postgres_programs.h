// Finds PostgreSQL's programs and the system user to run them as.
#pragma once

#include <optional>
#include <sys/types.h>

#include <QString>

namespace sb::cluster {

/// Returns the path of the newest installed version. Debian installs initdb and postgres outside
/// PATH. Throws ClusterError if there is none.
[[nodiscard]] QString postgresProgram(const QString &name);

struct SystemUser
{
    uid_t uid = 0;
    gid_t gid = 0;
};

/// PostgreSQL refuses to run as root. Returns the user `postgres`, or else `nobody`, if the current
/// user is root. Otherwise returns nullopt. Throws ClusterError if neither user exists.
[[nodiscard]] std::optional<SystemUser> unprivilegedUser();

} // namespace sb::cluster
