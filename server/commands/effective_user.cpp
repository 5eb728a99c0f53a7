#include "server/commands/effective_user.h"

#include <sys/prctl.h>
#include <unistd.h>

namespace sb::app {

bool becomeEffective(uid_t user, gid_t group)
{
    // Only root can change the group, so switch the user first when returning to root, and last
    // otherwise.
    const bool isBack = user == 0;
    const bool isDone = isBack ? ::seteuid(user) == 0 && ::setegid(group) == 0
                               : ::setegid(group) == 0 && ::seteuid(user) == 0;
    // Disable core dumps even on failure, because one of the two changes may have succeeded and
    // enabled them.
    return ::prctl(PR_SET_DUMPABLE, 0) == 0 && isDone;
}

} // namespace sb::app
