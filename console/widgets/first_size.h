// Limits a window's initial size, so that its whole frame is on the screen.
#pragma once

#include <QWidget>

namespace sb::console {

/// Returns `wanted`, limited to the screen of the window. Window managers place a window by its
/// first size, and move the title bar of a larger one off the screen.
[[nodiscard]] QSize sizeOnScreen(const QWidget &window, const QSize &wanted);

} // namespace sb::console
