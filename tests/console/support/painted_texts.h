// Finds the texts that a widget paints itself.
#pragma once

#include <vector>

#include <QRectF>
#include <QWidget>

namespace sb::test {

struct PaintedText
{
    QString text = {};
    /// In the coordinates of the widget.
    QRectF place = {};
};

[[nodiscard]] std::vector<PaintedText> textsPaintedBy(QWidget &widget);

} // namespace sb::test
