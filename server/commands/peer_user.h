// Support for PostgreSQL's `peer` authentication, the default on Debian. On the local socket, it
// accepts a role only from the system user with the same name.
#pragma once

#include <QString>

namespace sb::app {

/// While this object lives, a root process runs as the system user named like the role in `url`.
/// Without a role in `url`, that is `postgres`. It has no effect for other users, for network
/// connections, or when no such system user exists. Only for single-threaded programs, and only
/// during database calls.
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
