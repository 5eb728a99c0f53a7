#include "server/commands/effective_user.h"

#include <sys/prctl.h>
#include <unistd.h>

namespace sb::app {

bool becomeEffective(uid_t user, gid_t group)
{
    // The group can only change while the process is root.
    const bool isBack = user == 0;
    const bool isDone = isBack ? ::seteuid(user) == 0 && ::setegid(group) == 0
                               : ::setegid(group) == 0 && ::seteuid(user) == 0;
    // A change of user or group can enable core dumps, even when the other change failed.
    return ::prctl(PR_SET_DUMPABLE, 0) == 0 && isDone;
}

} // namespace sb::app
