#include "tests/console/support/painted_texts.h"

#include <QImage>
#include <QPaintEngine>
#include <QPainter>

namespace sb::test {

namespace {

/// Records texts and ignores all other painting.
class TextRecorder final : public QPaintEngine
{
public:
    TextRecorder() : QPaintEngine(AllFeatures) {}

    bool begin(QPaintDevice *) override { return true; }

    bool end() override { return true; }

    void updateState(const QPaintEngineState &) override {}

    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}

    using QPaintEngine::drawPolygon;

    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}

    void drawPath(const QPainterPath &) override {}

    void drawTextItem(const QPointF &start, const QTextItem &item) override
    {
        const QRectF place(start.x(), start.y() - item.ascent(), item.width(),
                           item.ascent() + item.descent());
        // Only the device transform has the position of a child widget.
        texts.push_back({item.text(), painter()->deviceTransform().mapRect(place)});
    }

    [[nodiscard]] Type type() const override { return User; }

    std::vector<PaintedText> texts;
};

/// As an image, it has the size and the resolution that painting asks for.
class RecordingImage final : public QImage
{
public:
    using QImage::QImage;

    [[nodiscard]] QPaintEngine *paintEngine() const override { return &recorder; }

    mutable TextRecorder recorder;
};

} // namespace

std::vector<PaintedText> textsPaintedBy(QWidget &widget)
{
    RecordingImage image(widget.size(), QImage::Format_RGB32);
    widget.render(&image);
    return image.recorder.texts;
}

} // namespace sb::test
