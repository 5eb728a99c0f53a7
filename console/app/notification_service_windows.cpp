// Windows has no such service. Its messages are those of the tray, which shows what is untold.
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
