#include "console/app/desktop_input.h"

#include <qt_windows.h>

namespace sb::console {

void DesktopInput::ask()
{
    LASTINPUTINFO last{.cbSize = sizeof last, .dwTime = 0};
    if (!::GetLastInputInfo(&last))
        return;
    // Both times start again after 49 days. Their unsigned difference is right all the same.
    const DWORD ago = ::GetTickCount() - last.dwTime;
    Q_EMIT seen(std::chrono::milliseconds(ago));
}

} // namespace sb::console

#include "moc_desktop_input.cpp"
