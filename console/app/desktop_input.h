// Reports when the keyboard or mouse was last used in any program on the desktop. Works on Windows
// and X11, and on Wayland with GNOME, KDE Plasma and wlroots-based compositors.
#pragma once

#include <chrono>

#include <QObject>

#ifndef Q_OS_WIN
#include "console/app/wayland_input.h"
#endif

namespace sb::console {

class DesktopInput : public QObject
{
    Q_OBJECT

public:
    explicit DesktopInput(QObject *parent = nullptr) : QObject(parent) {}

    /// Emits `seen`, either immediately or shortly afterwards. Emits nothing if the desktop doesn't
    /// report its idle time.
    void ask();

Q_SIGNALS:
    /// The last input was this long ago.
    void seen(std::chrono::milliseconds ago);

#ifndef Q_OS_WIN
private:
    void askMutter();

    WaylandInput m_wayland;
#endif
};

} // namespace sb::console
