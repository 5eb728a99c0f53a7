// Keys that act like buttons, in dialogs and in the main window.
#pragma once

#include <functional>

#include <QKeyEvent>
#include <QWidget>

namespace sb::console {

[[nodiscard]] bool isEnter(const QKeyEvent &event);

/// Returns false if the event is about another key, or no button of the window has the focus. A key
/// that is held down presses nothing. Call it from keyPressEvent().
bool pressFocusedButton(const QWidget &window, QKeyEvent &event);

/// The key works only while `part` has the focus, so that a search field still gets its letters. A
/// key that is held down acts once.
void addKeyTo(QWidget &part, const QKeySequence &key, const std::function<void()> &action);

} // namespace sb::console
