// The system user that runs the service. Commands switch to this user, because root has more access
// than the service.
#pragma once

#include "shared/core/result.h"

#include <sys/types.h>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::app {

/// Returns the user that --service-user names, or the user that the packages create. Returns
/// InvalidValue when the named user does not exist.
[[nodiscard]] core::Result<QString> serviceUserFrom(const QString &named);

/// While this object exists, a root process runs as the named system user, with that user's groups
/// and home directory. It has no effect for non-root users, or if the named user doesn't exist.
/// Throws std::system_error if root isn't allowed to switch. Only use it in single-threaded
/// programs.
class ServiceUser
{
public:
    explicit ServiceUser(const QString &name);
    ServiceUser(const ServiceUser &) = delete;
    ServiceUser &operator=(const ServiceUser &) = delete;
    ~ServiceUser();

    [[nodiscard]] bool isAnother() const { return m_isAnother; }

private:
    std::vector<gid_t> m_groups;
    QByteArray m_home;
    bool m_isAnother = false;
};

} // namespace sb::app
