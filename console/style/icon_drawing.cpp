#include "console/style/icon_drawing.h"

#include <QFile>
#include <QHash>
#include <QSvgRenderer>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QByteArray drawing(const QString &name)
{
    static QHash<QString, QByteArray> known;
    const auto found = known.constFind(name);
    if (found != known.constEnd())
        return *found;
    QFile file(u":/icons/"_s + name + u".svg"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("there is no icon %s", qPrintable(name));
    return *known.insert(name, file.readAll());
}

} // namespace

void drawIcon(QPainter &painter, const QString &name, const QColor &colour, const QRectF &place)
{
    QByteArray svg = drawing(name);
    svg.replace("#000000", colour.name().toLatin1());
    QSvgRenderer renderer(svg);
    renderer.setAspectRatioMode(Qt::KeepAspectRatio);
    renderer.render(&painter, place);
}

} // namespace sb::console
