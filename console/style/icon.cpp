#include "console/style/icon.h"

#include "console/style/icon_drawing.h"

#include <QGuiApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPixmapCache>

// Resources of a static library are linked only if the program calls this macro.
static void loadResources()
{
    Q_INIT_RESOURCE(console);
}

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Renders an icon, and caches it by colour and size in device pixels.
QPixmap rendered(const QString &name, const QColor &colour, const QSize &size)
{
    static const bool areLoaded = (loadResources(), true);
    Q_UNUSED(areLoaded)
    const QString key = u"sb-icon/%1/%2/%3"_s.arg(name, colour.name()).arg(size.width());
    QPixmap pixmap;
    if (QPixmapCache::find(key, &pixmap) && pixmap.size() == size)
        return pixmap;
    pixmap = QPixmap(size);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    drawIcon(painter, name, colour, QRectF(QPointF(), QSizeF(size)));
    painter.end();
    QPixmapCache::insert(key, pixmap);
    return pixmap;
}

class TextColouredIcon final : public QIconEngine
{
public:
    TextColouredIcon(QString name, std::optional<Tone> tone) : m_name(std::move(name)), m_tone(tone)
    {}

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State) override
    {
        if (rect.isEmpty())
            return;
        const qreal ratio = painter->device()->devicePixelRatioF();
        painter->drawPixmap(rect, rendered(m_name, colourFor(mode), rect.size() * ratio));
    }

    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State) override
    {
        return rendered(m_name, colourFor(mode), size);
    }

    QPixmap scaledPixmap(const QSize &size, QIcon::Mode mode, QIcon::State state, qreal) override
    {
        return pixmap(size, mode, state);
    }

    QString key() const override { return u"sb-text-coloured"_s; }

    QIconEngine *clone() const override { return new TextColouredIcon(*this); }

private:
    QColor colourFor(QIcon::Mode mode) const
    {
        const QPalette palette = QGuiApplication::palette();
        if (mode == QIcon::Disabled)
            return coloursFor(palette).disabled;
        return m_tone ? toneColour(*m_tone, palette) : coloursFor(palette).text;
    }

    QString m_name;
    std::optional<Tone> m_tone;
};

} // namespace

QIcon icon(const QString &name, std::optional<Tone> tone)
{
    return QIcon(new TextColouredIcon(name, tone));
}

QPixmap iconPixmap(const QString &name, const QColor &colour, int size, qreal ratio)
{
    QPixmap pixmap = rendered(name, colour, QSize(size, size) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    return pixmap;
}

} // namespace sb::console
