#include "cli/audit/audit_mirror_sync.h"

#include <io.h>

namespace sb::cli {

bool syncToDisk(int descriptor)
{
    return ::_commit(descriptor) == 0;
}

} // namespace sb::cli
