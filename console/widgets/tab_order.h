// The Tab key moves the focus in the order of the screen, whatever the order in which widgets were
// created.
#pragma once

#include <QList>
#include <QWidget>

namespace sb::console {

/// Returns the visible widgets below `root` that can have the focus, in reading order.
[[nodiscard]] QList<QWidget *> tabOrderIn(const QWidget &root);

/// Moves the focus to the next or previous widget below `root`, beginning again at the end. Returns
/// false when there is no other widget. Call it from focusNextPrevChild().
bool moveFocusIn(const QWidget &root, bool isForward);

/// Sets the focus to the first widget below `root` that the Tab key reaches.
void focusFirstIn(const QWidget &root);

} // namespace sb::console
