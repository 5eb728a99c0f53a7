#include "console/widgets/secret_lines.h"

#include "console/style/colours.h"
#include "console/style/text_style.h"
#include "shared/codec/value_hints.h"

#include <QPainter>
#include <QScrollBar>
#include <QtMath>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The same as the number of dots in `secretDots`.
constexpr int shortColumns = 12;
/// Longer values scroll. This is enough to show all recovery codes.
constexpr std::size_t maxLinesOfValue = 10;

/// Estimates the width of a character in columns from its first UTF-8 byte. East Asian characters
/// are twice as wide as Latin ones, and emoji are wider.
int columnsOf(unsigned char first)
{
    return first < 0xe0U ? 1 : first < 0xf0U ? 2 : 3;
}

} // namespace

SecretLines::SecretLines(QWidget *parent) : QAbstractScrollArea(parent)
{
    setFont(fontOf(TextRole::Mono));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setObjectName(u"secretLines"_s);
}

void SecretLines::setValue(core::SecretBytes value, const QString &cover)
{
    m_cover = cover.toStdString();
    m_value = std::move(value);
    m_isText = codec::isPlainText(m_value.view());
    m_isShown = false;
    layOut();
}

void SecretLines::wipe()
{
    m_value.clear();
    m_lines.clear();
    m_isShown = false;
    viewport()->update();
}

void SecretLines::setShown(bool isShown)
{
    m_isShown = isShown && m_isText;
    layOut();
}

std::string_view SecretLines::drawn() const
{
    return m_isShown ? m_value.view() : m_cover;
}

bool SecretLines::isShort() const
{
    // Counting bytes is enough, because no character is wider in columns than its length in bytes.
    return std::ssize(drawn()) <= shortColumns &&
           drawn().find_first_of("\n\t") == std::string_view::npos;
}

int SecretLines::shortWidth() const
{
    return qCeil(shortColumns * QFontMetricsF(font()).horizontalAdvance(u'M')) + spacing::two;
}

int SecretLines::heightNeeded() const
{
    const auto lines =
        static_cast<int>(std::clamp(m_lines.size(), std::size_t{1}, maxLinesOfValue));
    return fontMetrics().height() * lines + spacing::one + 2 * frameWidth();
}

QSize SecretLines::sizeHint() const
{
    return {QAbstractScrollArea::sizeHint().width(), heightNeeded()};
}

QSize SecretLines::minimumSizeHint() const
{
    return {QAbstractScrollArea::minimumSizeHint().width(), heightNeeded()};
}

void SecretLines::layOut()
{
    m_lines.clear();
    const std::string_view text = drawn();
    const int perLine = std::max(8, qFloor((viewport()->width() - spacing::two) /
                                           QFontMetricsF(font()).horizontalAdvance(u'M')));
    std::size_t from = 0;
    int width = 0;
    const auto end = [&](std::size_t at, std::size_t next) {
        m_lines.push_back({from, at - from});
        from = next;
        width = 0;
    };
    for (std::size_t at = 0; at < text.size(); ++at) {
        const auto byte = static_cast<unsigned char>(text[at]);
        if (byte == '\n') {
            end(at, at + 1);
        } else if ((byte & 0xc0U) != 0x80U) {
            if (width + columnsOf(byte) > perLine)
                end(at, at);
            width += columnsOf(byte);
        }
    }
    m_lines.push_back({from, text.size() - from});
    const int page = std::max(1, viewport()->height() / fontMetrics().height());
    verticalScrollBar()->setRange(0, std::max(0, static_cast<int>(m_lines.size()) - page));
    verticalScrollBar()->setPageStep(page);
    updateGeometry();
    viewport()->update();
}

void SecretLines::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    layOut();
}

void SecretLines::paintEvent(QPaintEvent *)
{
    QPainter painter(viewport());
    painter.setFont(font());
    if (hasFocus()) {
        // Draw the focus frame by filling, because at scales such as 150% a stroked line could fall
        // outside the viewport.
        const QRect whole = viewport()->rect();
        painter.fillRect(whole, toneColour(Tone::Info, palette()));
        painter.fillRect(whole.adjusted(1, 1, -1, -1), palette().color(QPalette::Base));
    }
    const QFontMetrics metrics = fontMetrics();
    int baseline = spacing::half + metrics.ascent();
    if (!m_isShown && m_cover.empty()) {
        painter.setPen(toneColour(Tone::Muted, palette()));
        painter.drawText(spacing::one, baseline, QString::fromUtf8(secretDots));
        return;
    }
    painter.setPen(toneColour(Tone::Neutral, palette()));
    for (auto line = static_cast<std::size_t>(verticalScrollBar()->value());
         line < m_lines.size() && baseline < viewport()->height() + metrics.height(); ++line) {
        const std::string_view bytes = drawn().substr(m_lines[line].from, m_lines[line].size);
        QString text = QString::fromUtf8(bytes.data(), static_cast<qsizetype>(bytes.size()));
        painter.drawText(spacing::one, baseline, text);
        core::wipe(text);
        baseline += metrics.height();
    }
}

} // namespace sb::console

#include "moc_secret_lines.cpp"
