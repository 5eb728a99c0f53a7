// Keys that act like buttons, in dialogs and in the main window.
#pragma once

#include <functional>

#include <QKeyEvent>
#include <QWidget>

namespace sb::console {

[[nodiscard]] bool isEnter(const QKeyEvent &event);

/// Clicks the focused button on Enter, ignoring auto-repeat. Returns false for other keys, or if no
/// button in the window has the focus. Call it from keyPressEvent().
bool pressFocusedButton(const QWidget &window, QKeyEvent &event);

/// Adds a shortcut that only works while `part` has the focus, so that a letter shortcut doesn't
/// intercept typing in a search field. The shortcut doesn't auto-repeat.
void addKeyTo(QWidget &part, const QKeySequence &key, const std::function<void()> &action);

} // namespace sb::console
