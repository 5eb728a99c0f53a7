// Temporary change of the effective user for processes that run as root.
#pragma once

#include <sys/types.h>

namespace sb::app {

/// Calls seteuid(2) and setegid(2). Both can enable core dumps again, so this function keeps them
/// disabled. Returns false when the change is not permitted, with the reason in errno.
[[nodiscard]] bool becomeEffective(uid_t user, gid_t group);

} // namespace sb::app
