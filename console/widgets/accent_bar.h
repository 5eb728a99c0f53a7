// The bar that marks a selected row, because the selection colour alone has little contrast.
#pragma once

#include "console/style/colours.h"

#include <QPainter>

namespace sb::console {

/// Draws the bar at the left edge of `row`.
inline void drawAccentBar(QPainter &painter, QRect row)
{
    row.setWidth(3);
    painter.fillRect(row, currentColours().accent);
}

} // namespace sb::console
