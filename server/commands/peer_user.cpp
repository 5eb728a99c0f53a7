#include "server/commands/peer_user.h"

#include "server/commands/effective_user.h"
#include "server/platform/database/conninfo.h"

#include <pwd.h>
#include <unistd.h>

namespace sb::app {

using namespace Qt::StringLiterals;

bool isLocalSocket(const QString &url)
{
    const QString host = storage::conninfoValue(url, u"host"_s);
    return storage::conninfoValue(url, u"hostaddr"_s).isEmpty() &&
           storage::conninfoValue(url, u"service"_s).isEmpty() &&
           (host.isEmpty() || host.startsWith(u'/') || host.startsWith(u'@'));
}

PeerUser::PeerUser(const QString &url)
{
    if (::geteuid() != 0 || !isLocalSocket(url))
        return;
    QString role = storage::conninfoValue(url, u"user"_s);
    if (role.isEmpty())
        role = u"postgres"_s;
    const passwd *user = ::getpwnam(role.toUtf8().constData());
    m_isAnother = user && becomeEffective(user->pw_uid, ::getegid());
}

PeerUser::~PeerUser()
{
    if (m_isAnother && !becomeEffective(0, ::getegid()))
        qFatal("root cannot be root again");
}

} // namespace sb::app
