#include "console/widgets/clipboard_access.h"

#include <qt_windows.h>

namespace sb::console {

bool isClipboardAccessible()
{
    return ::OpenClipboard(nullptr) && ::CloseClipboard();
}

} // namespace sb::console
