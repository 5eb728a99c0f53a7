// Finds texts that a window cuts although it should show them whole.
#pragma once

#include <QStringList>
#include <QWidget>

namespace sb::test {

/// Returns one line for each cut text among the visible children of `window`. A table may cut texts
/// when it has no spare width.
[[nodiscard]] QStringList cutTextsIn(const QWidget &window);

} // namespace sb::test
