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
    // Use the Windows API, because Qt doesn't report failure. Qt's clear() is only called
    // afterwards to free its own copy.
    if (!::OpenClipboard(nullptr))
        return false;
    const bool isEmpty = ::EmptyClipboard();
    ::CloseClipboard();
    if (isEmpty)
        QGuiApplication::clipboard()->clear();
    return isEmpty;
}

} // namespace sb::console
