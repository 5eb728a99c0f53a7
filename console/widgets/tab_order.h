// Makes Tab follow the visual order, regardless of the order in which widgets were created.
#pragma once

#include <QList>
#include <QWidget>

namespace sb::console {

/// Returns the visible widgets below `root` that can have the focus, in reading order.
[[nodiscard]] QList<QWidget *> tabOrderIn(const QWidget &root);

/// Moves the focus to the next or previous widget below `root`, wrapping around at the ends.
/// Returns false if there is no other widget. Call it from focusNextPrevChild().
bool moveFocusIn(const QWidget &root, bool isForward);

/// Sets the focus to the first widget below `root` that the Tab key reaches.
void focusFirstIn(const QWidget &root);

} // namespace sb::console
