#include "console/widgets/text_block.h"

#include "console/style/colours.h"
#include "console/style/text_style.h"
#include "console/texts/link_text.h"

#include <memory>
#include <utility>

#include <QDesktopServices>
#include <QMimeData>
#include <QMouseEvent>
#include <QTextFrame>
#include <QTextOption>
#include <QToolTip>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Converts a position in the document to one in the text. The document counts `\r\n` as one line
/// break.
qsizetype placeInText(const QString &text, int inDocument)
{
    qsizetype at = 0;
    for (int passed = 0; passed < inDocument && at < text.size(); ++passed)
        at += text[at] == u'\r' && at + 1 < text.size() && text[at + 1] == u'\n' ? 2 : 1;
    return at;
}

} // namespace

void openLink(const QUrl &url, QWidget &place)
{
    if (!QDesktopServices::openUrl(url))
        QToolTip::showText(place.mapToGlobal(QPoint()),
                           TextBlock::tr("No browser could be started. Copy the address instead."),
                           &place);
}

TextBlock::TextBlock(const QString &accessibleName, QWidget *parent) : QTextEdit(parent)
{
    setAccessibleName(accessibleName);
    setProperty("role", u"block"_s);
    setReadOnly(true);
    setAcceptRichText(false);
    setTabChangesFocus(true);
    // The Tab key skips read-only text.
    setFocusPolicy(Qt::ClickFocus);
    setFrameShape(NoFrame);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    document()->setDocumentMargin(0);
    document()->setUndoRedoEnabled(false);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void TextBlock::show(const QString &text, bool hasLinks, const std::function<void()> &open)
{
    const bool wasLink = static_cast<bool>(std::exchange(m_open, open));
    // An unchanged text keeps its selection.
    if (m_text != text || m_hasLinks != hasLinks || wasLink != static_cast<bool>(open)) {
        m_text = text;
        m_hasLinks = hasLinks;
        // QTextEdit would give the new text the format of a link that the cursor is in.
        document()->setPlainText(unhidden(text));
        markLinks();
        // The dots of a capital umlaut are higher than the line.
        QTextFrameFormat frame = document()->rootFrame()->frameFormat();
        frame.setTopMargin(1);
        document()->rootFrame()->setFrameFormat(frame);
        forgetHeights();
    }
}

void TextBlock::markLinks()
{
    if (!m_hasLinks && !m_open)
        return;
    const TextLink whole{.size = toPlainText().size(), .url = QUrl(u"#open"_s)};
    for (const TextLink &link : m_open ? std::vector{whole} : linksIn(toPlainText())) {
        QTextCharFormat format;
        format.setAnchor(true);
        format.setAnchorHref(link.url.toString(QUrl::FullyEncoded));
        if (!m_open)
            format.setToolTip(
                tr("Opens %1 in your browser").arg(link.url.host(QUrl::FullyEncoded)));
        format.setFontUnderline(true);
        format.setForeground(toneColour(Tone::Info, currentPalette()));
        QTextCursor cursor(document());
        cursor.setPosition(static_cast<int>(link.from));
        cursor.setPosition(static_cast<int>(link.from + link.size), QTextCursor::KeepAnchor);
        cursor.setCharFormat(format);
    }
    viewport()->setMouseTracking(true);
}

void TextBlock::mouseMoveEvent(QMouseEvent *event)
{
    QTextEdit::mouseMoveEvent(event);
    const bool isOnLink = !anchorAt(event->position().toPoint()).isEmpty();
    viewport()->setCursor(isOnLink ? Qt::PointingHandCursor : Qt::IBeamCursor);
}

void TextBlock::mouseReleaseEvent(QMouseEvent *event)
{
    QTextEdit::mouseReleaseEvent(event);
    const QString address = anchorAt(event->position().toPoint());
    // Whoever selects an address wants to copy it.
    if (event->button() != Qt::LeftButton || address.isEmpty() || textCursor().hasSelection())
        return;
    // A copy, because the call may show another text here.
    if (const std::function<void()> open = m_open)
        return open();
    openLink(QUrl(address), *this);
}

void TextBlock::setIsName(bool isName)
{
    QTextOption option = document()->defaultTextOption();
    option.setTextDirection(isName ? Qt::LeftToRight : Qt::LayoutDirectionAuto);
    document()->setDefaultTextOption(option);
    forgetHeights();
}

QMimeData *TextBlock::createMimeDataFromSelection() const
{
    const qsizetype from = placeInText(m_text, textCursor().selectionStart());
    const qsizetype to = placeInText(m_text, textCursor().selectionEnd());
    auto *copied = new QMimeData;
    copied->setText(m_text.sliced(from, to - from));
    return copied;
}

void TextBlock::changeEvent(QEvent *event)
{
    QTextEdit::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        forgetHeights();
    // The theme has changed.
    if (event->type() == QEvent::StyleChange)
        markLinks();
}

void TextBlock::forgetHeights()
{
    m_heights.clear();
    updateGeometry();
}

int TextBlock::heightForWidth(int width) const
{
    const auto known = m_heights.constFind(width);
    if (known != m_heights.constEnd())
        return *known;
    // A copy, because the document itself keeps the width of the widget.
    const std::unique_ptr<QTextDocument> copy(document()->clone());
    // A quotation has a margin.
    copy->setTextWidth(width - contentsMargins().left() - contentsMargins().right());
    const int height = std::max(qCeil(copy->size().height()), fontMetrics().height()) + 2;
    m_heights.insert(width, height);
    return height;
}

QSize TextBlock::sizeHint() const
{
    const int width = fontMetrics().averageCharWidth() * 40;
    return {width, heightForWidth(width)};
}

QSize TextBlock::minimumSizeHint() const
{
    return {fontMetrics().averageCharWidth() * 12, fontMetrics().height() + 2};
}

} // namespace sb::console

#include "moc_text_block.cpp"
