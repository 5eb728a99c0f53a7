#include "console/look/icon.h"

#include "console/look/icon_drawing.h"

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

void paint(QPainter &painter, const QString &name, const QColor &colour, const QRectF &place)
{
    static const bool areLoaded = (loadResources(), true);
    Q_UNUSED(areLoaded)
    drawIcon(painter, name, colour, place);
}

class TextColouredIcon final : public QIconEngine
{
public:
    TextColouredIcon(QString name, std::optional<Tone> tone) : m_name(std::move(name)), m_tone(tone)
    {}

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State) override
    {
        console::paint(*painter, m_name, colourFor(mode), rect);
    }

    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State) override
    {
        const QColor colour = colourFor(mode);
        const QString cached = u"sb-icon/%1/%2/%3"_s.arg(m_name, colour.name()).arg(size.width());
        QPixmap pixmap;
        if (QPixmapCache::find(cached, &pixmap) && pixmap.size() == size)
            return pixmap;
        pixmap = QPixmap(size);
        pixmap.fill(Qt::transparent);
        QPainter painter(&pixmap);
        console::paint(painter, m_name, colour, QRectF(QPointF(), QSizeF(size)));
        painter.end();
        QPixmapCache::insert(cached, pixmap);
        return pixmap;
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
    QPixmap pixmap(QSize(size, size) * ratio);
    pixmap.fill(Qt::transparent);
    pixmap.setDevicePixelRatio(ratio);
    QPainter painter(&pixmap);
    paint(painter, name, colour, QRectF(0, 0, size, size));
    return pixmap;
}

} // namespace sb::console
