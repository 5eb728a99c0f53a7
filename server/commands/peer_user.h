// Support for PostgreSQL's `peer` authentication, the default on Debian. On the local socket, it
// accepts a role only from the system user with the same name.
#pragma once

#include <QString>

namespace sb::app {

/// While this object exists, a root process runs as the system user with the same name as the role
/// in `url`, or as `postgres` if `url` has no role. It has no effect for non-root users, for
/// network connections, or if that system user doesn't exist. Only use it in single-threaded
/// programs, and only around database calls.
class PeerUser
{
public:
    explicit PeerUser(const QString &url);
    PeerUser(const PeerUser &) = delete;
    PeerUser &operator=(const PeerUser &) = delete;
    ~PeerUser();

private:
    bool m_isAnother = false;
};

/// Returns whether `url` connects through a Unix socket on this machine.
[[nodiscard]] bool isLocalSocket(const QString &url);

} // namespace sb::app
