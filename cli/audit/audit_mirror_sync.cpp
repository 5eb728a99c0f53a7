#include "cli/audit/audit_mirror_sync.h"

#include <unistd.h>

namespace sb::cli {

bool syncToDisk(int descriptor)
{
    return ::fsync(descriptor) == 0;
}

} // namespace sb::cli
