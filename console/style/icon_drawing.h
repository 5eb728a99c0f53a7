// Draws the files of resources/icons.
#pragma once

#include <QPainter>

namespace sb::console {

/// Draws the icon centred in `place`. The resources must be loaded. An unknown name is a
/// programming error, and aborts the program.
void drawIcon(QPainter &painter, const QString &name, const QColor &colour, const QRectF &place);

} // namespace sb::console
