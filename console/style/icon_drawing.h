// Draws the files of resources/icons.
#pragma once

#include <QPainter>

namespace sb::console {

/// Fills the middle of `place`. The resources must be loaded. A wrong name is a programming error,
/// so the program aborts.
void drawIcon(QPainter &painter, const QString &name, const QColor &colour, const QRectF &place);

} // namespace sb::console
