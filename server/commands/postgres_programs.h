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

/// Returns the user to run PostgreSQL as, because it refuses to run as root: `postgres`, or else
/// `nobody`. Returns std::nullopt if the current user isn't root. Throws ClusterError if neither
/// user exists.
[[nodiscard]] std::optional<SystemUser> unprivilegedUser();

} // namespace sb::cluster
