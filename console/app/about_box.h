// The versions of the console and of Qt.
#pragma once

#include <QWidget>

namespace sb::console {

void showAbout(QWidget &window);

} // namespace sb::console
