// Windows has no org.freedesktop.Notifications service. Every notice is reported as undelivered, so
// the tray shows it instead.
#include "console/app/desktop_messages.h"

namespace sb::console {

void DesktopMessages::connectBus()
{}

void DesktopMessages::show(Message message)
{
    Q_EMIT undelivered(summaryOf(message.notices));
}

void DesktopMessages::close(uint /*id*/)
{}

} // namespace sb::console
