// Tells when somebody has last used keyboard or mouse, in any program of the desktop. Windows and
// X11 know it, and under Wayland GNOME, KDE Plasma and the compositors based on wlroots.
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

    /// Emits `seen`, now or soon. Emits nothing on a desktop that does not tell.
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
