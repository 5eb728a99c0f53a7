// Limits a window's initial size, so that its whole frame is on the screen.
#pragma once

#include <QWidget>

namespace sb::console {

/// Returns `wanted`, limited to the size of the window's screen. Window managers place a window
/// based on its initial size, and would put an oversized window's title bar off the screen.
[[nodiscard]] QSize sizeOnScreen(const QWidget &window, const QSize &wanted);

} // namespace sb::console
