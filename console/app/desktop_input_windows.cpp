#include "console/app/desktop_input.h"

#include <qt_windows.h>

namespace sb::console {

void DesktopInput::ask()
{
    LASTINPUTINFO last{.cbSize = sizeof last, .dwTime = 0};
    if (!::GetLastInputInfo(&last))
        return;
    // Both tick counts wrap around after 49 days, but their unsigned difference is still correct.
    const DWORD ago = ::GetTickCount() - last.dwTime;
    Q_EMIT seen(std::chrono::milliseconds(ago));
}

} // namespace sb::console

#include "moc_desktop_input.cpp"
