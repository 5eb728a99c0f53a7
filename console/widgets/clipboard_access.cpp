#include "console/widgets/clipboard_access.h"

namespace sb::console {

bool isClipboardAccessible()
{
    return true;
}

} // namespace sb::console
