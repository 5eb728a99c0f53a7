#include "server/commands/service_user.h"

#include "server/commands/effective_user.h"

#include <cerrno>
#include <grp.h>
#include <pwd.h>
#include <system_error>
#include <unistd.h>

namespace sb::app {

using namespace Qt::StringLiterals;

core::Result<QString> serviceUserFrom(const QString &named)
{
    if (named.isEmpty())
        return u"secret-broker"_s;
    if (!::getpwnam(named.toUtf8().constData()))
        return core::failure(
            core::ErrorCode::InvalidValue,
            u"--service-user must be a user on this machine, not “%1”."_s.arg(named));
    return named;
}

ServiceUser::ServiceUser(const QString &name)
{
    const QByteArray login = name.toUtf8();
    const passwd *user = ::geteuid() == 0 ? ::getpwnam(login.constData()) : nullptr;
    if (!user || user->pw_uid == 0)
        return;
    const uid_t id = user->pw_uid;
    const gid_t group = user->pw_gid;
    const QByteArray home = user->pw_dir;
    m_groups.resize(static_cast<std::size_t>(::getgroups(0, nullptr)));
    if (::getgroups(static_cast<int>(m_groups.size()), m_groups.data()) < 0 ||
        ::initgroups(login.constData(), group) != 0 || !becomeEffective(id, group))
        throw std::system_error(errno, std::generic_category(),
                                "cannot test the settings as " + login.toStdString() +
                                    " (see --service-user)");
    m_home = qgetenv("HOME");
    qputenv("HOME", home);
    m_isAnother = true;
}

ServiceUser::~ServiceUser()
{
    if (!m_isAnother)
        return;
    if (!becomeEffective(0, 0) || ::setgroups(m_groups.size(), m_groups.data()) != 0)
        qFatal("root cannot be root again");
    if (m_home.isNull())
        qunsetenv("HOME");
    else
        qputenv("HOME", m_home);
}

} // namespace sb::app
