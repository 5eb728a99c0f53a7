// Shows the About box with the console and Qt versions.
#pragma once

#include <QWidget>

namespace sb::console {

void showAbout(QWidget &window);

} // namespace sb::console
