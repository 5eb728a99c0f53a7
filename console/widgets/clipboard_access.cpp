#include "console/widgets/clipboard_access.h"

#include <QClipboard>
#include <QGuiApplication>

namespace sb::console {

bool isClipboardAccessible()
{
    return true;
}

bool clearClipboard()
{
    QGuiApplication::clipboard()->clear();
    return true;
}

} // namespace sb::console
