#include "console/widgets/clipboard_access.h"

#include <QClipboard>
#include <QGuiApplication>
#include <qt_windows.h>

namespace sb::console {

bool isClipboardAccessible()
{
    return ::OpenClipboard(nullptr) && ::CloseClipboard();
}

bool clearClipboard()
{
    // Qt does not tell when it fails, so it only frees its own copy afterwards.
    if (!::OpenClipboard(nullptr))
        return false;
    const bool isEmpty = ::EmptyClipboard();
    ::CloseClipboard();
    if (isEmpty)
        QGuiApplication::clipboard()->clear();
    return isEmpty;
}

} // namespace sb::console
