// The Windows build has no Qt SVG, so it uses prerendered icons. See icons_windows.cmake.
#include "console/style/icon_drawing.h"

#include <algorithm>

#include <QImage>

namespace sb::console {

using namespace Qt::StringLiterals;

void drawIcon(QPainter &painter, const QString &name, const QColor &colour, const QRectF &place)
{
    const qreal side = std::min(place.width(), place.height());
    const int pixels = qRound(side * painter.device()->devicePixelRatioF());
    if (pixels <= 0)
        return;
    const QImage large(u":/icons/"_s + name + u"@8x.svg"_s, "png");
    if (large.isNull())
        qFatal("there is no icon %s", qPrintable(name));
    QImage image = large.convertToFormat(QImage::Format_ARGB32_Premultiplied)
                       .scaled(pixels, pixels, Qt::KeepAspectRatio, Qt::SmoothTransformation);
    QPainter tint(&image);
    tint.setCompositionMode(QPainter::CompositionMode_SourceIn);
    tint.fillRect(image.rect(), QColor(colour.rgb()));
    tint.end();
    QRectF square(0, 0, side, side);
    square.moveCenter(place.center());
    painter.drawImage(square, image);
}

} // namespace sb::console
