#include "console/widgets/text_block.h"

#include "console/style/colours.h"
#include "console/style/text_style.h"
#include "console/texts/link_text.h"

#include <algorithm>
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

/// The href of a link that calls `m_open`. If an index is appended, the link calls that mark's
/// callback instead.
const QString ownLink = u"#open"_s;

QTextCursor cursorAround(QTextDocument *document, const Sentence::Mark &mark)
{
    const qsizetype end = document->characterCount() - 1;
    QTextCursor cursor(document);
    cursor.setPosition(static_cast<int>(std::min(mark.from, end)));
    cursor.setPosition(static_cast<int>(std::min(mark.from + mark.size, end)),
                       QTextCursor::KeepAnchor);
    return cursor;
}

QTextCharFormat formatOf(Emphasis emphasis, const QString &address)
{
    const Colours &colours = currentColours();
    QTextCharFormat format;
    if (emphasis == Emphasis::Bold || emphasis == Emphasis::Alarm ||
        emphasis == Emphasis::Caution || emphasis == Emphasis::Key)
        format.setFontWeight(QFont::DemiBold);
    if (emphasis == Emphasis::Muted || emphasis == Emphasis::Alarm)
        format.setForeground(emphasis == Emphasis::Muted ? colours.muted : colours.bad);
    if (emphasis == Emphasis::Caution)
        format.setForeground(colours.amber);
    if (emphasis == Emphasis::Mono || emphasis == Emphasis::Key)
        format.setFontFamilies({fontOf(TextRole::Mono).family()});
    if (address.isEmpty())
        return format;
    format.setAnchor(true);
    format.setAnchorHref(address);
    format.setForeground(colours.accent);
    if (!address.startsWith(ownLink)) {
        format.setFontUnderline(true);
        format.setToolTip(
            TextBlock::tr("Open %1 in your browser").arg(QUrl(address).host(QUrl::FullyEncoded)));
    }
    return format;
}

} // namespace

TextBlock::TextBlock(const QString &accessibleName, QWidget *parent) : QTextEdit(parent)
{
    setAccessibleName(accessibleName);
    setProperty("role", u"block"_s);
    setReadOnly(true);
    setAcceptRichText(false);
    setTabChangesFocus(true);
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

void TextBlock::setSentence(const Sentence &sentence, bool hasLinks,
                            const std::function<void()> &open)
{
    const bool wasLink = static_cast<bool>(std::exchange(m_open, open));
    // An unchanged text keeps its selection.
    if (std::exchange(m_sentence, sentence) != sentence || m_hasLinks != hasLinks ||
        wasLink != static_cast<bool>(open)) {
        m_hasLinks = hasLinks;
        // Set the text on the document, because QTextEdit would give it the format of any link
        // under the cursor.
        document()->setPlainText(unhidden(sentence.text));
        applyMarks();
        // Add a top margin, because the dots on a capital umlaut extend above the line.
        QTextFrameFormat frame = document()->rootFrame()->frameFormat();
        // The margin also centres a small font vertically next to chips and links.
        frame.setTopMargin(std::max(1, (scaled(20) - fontMetrics().height()) / 2));
        document()->rootFrame()->setFrameFormat(frame);
        forgetHeights();
    }
}

void TextBlock::applyMarks()
{
    std::vector<Sentence::Mark> marks = m_sentence.marks;
    if (m_open && marks.empty())
        marks.push_back({.size = m_sentence.text.size(), .emphasis = Emphasis::Link});
    m_links.clear();
    // If the text has bold ranges, reset the rest to normal weight, in case the block is a bold
    // title.
    if (std::ranges::contains(marks, Emphasis::Bold, &Sentence::Mark::emphasis)) {
        QTextCharFormat plain;
        plain.setFontWeight(QFont::Normal);
        cursorAround(document(), {.size = m_sentence.text.size()}).setCharFormat(plain);
    }
    const auto apply = [this](const Sentence::Mark &mark, const QString &address) {
        const QTextCursor range = cursorAround(document(), mark);
        QTextCursor(range).setCharFormat(formatOf(mark.emphasis, address));
        if (!address.isEmpty())
            m_links.push_back({.range = range, .address = address});
    };
    for (std::size_t at = 0; at < marks.size(); ++at) {
        if (marks[at].open)
            apply(marks[at], ownLink + QString::number(at));
        else
            apply(marks[at], marks[at].emphasis == Emphasis::Link && m_open ? ownLink : QString());
    }
    for (const TextLink &link : m_hasLinks ? linksIn(toPlainText()) : std::vector<TextLink>())
        apply({.from = link.from, .size = link.size}, link.url.toString(QUrl::FullyEncoded));
    viewport()->setMouseTracking(true);
    // The Tab key skips text without a link.
    setFocusPolicy(m_links.empty() ? Qt::ClickFocus : Qt::StrongFocus);
    focusLink(m_focusedLink);
}

void TextBlock::focusLink(qsizetype number)
{
    m_focusedLink = number >= 0 && number < std::ssize(m_links) ? number : -1;
    QList<ExtraSelection> marked;
    if (m_focusedLink >= 0) {
        const Colours &colours = currentColours();
        marked.append({m_links[static_cast<std::size_t>(number)].range, {}});
        marked.back().format.setBackground(colours.accent);
        marked.back().format.setForeground(colours.accentText);
    }
    setExtraSelections(marked);
}

void TextBlock::focusInEvent(QFocusEvent *event)
{
    QTextEdit::focusInEvent(event);
    if (event->reason() != Qt::MouseFocusReason)
        focusLink(event->reason() == Qt::BacktabFocusReason ? std::ssize(m_links) - 1 : 0);
}

void TextBlock::focusOutEvent(QFocusEvent *event)
{
    QTextEdit::focusOutEvent(event);
    focusLink(-1);
}

bool TextBlock::focusNextPrevChild(bool next)
{
    if (m_focusedLink >= 0 && isVisible())
        focusLink(m_focusedLink + (next ? 1 : -1));
    return (m_focusedLink >= 0 && isVisible()) || QTextEdit::focusNextPrevChild(next);
}

void TextBlock::keyPressEvent(QKeyEvent *event)
{
    const bool opens = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!opens || m_focusedLink < 0 || event->modifiers().testFlag(Qt::ControlModifier))
        return QTextEdit::keyPressEvent(event);
    if (!event->isAutoRepeat())
        follow(m_links[static_cast<std::size_t>(m_focusedLink)].address);
}

void TextBlock::follow(const QString &address)
{
    if (address.startsWith(ownLink)) {
        // Run a copy, because the callback may replace this block's text.
        const std::function<void()> open =
            address == ownLink ? m_open
                               : m_sentence.marks.at(address.mid(ownLink.size()).toUInt()).open;
        open();
    } else if (!QDesktopServices::openUrl(QUrl(address))) {
        QToolTip::showText(mapToGlobal(QPoint()),
                           tr("Could not open a browser. Copy the address instead."), this);
    }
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
    // Don't follow the link if the user selected it, because they want to copy it.
    if (event->button() == Qt::LeftButton && !address.isEmpty() && !textCursor().hasSelection())
        follow(address);
}

void TextBlock::fitWidthToText()
{
    m_fitsWidth = true;
    forgetHeights();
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
    const qsizetype from = placeInText(text(), textCursor().selectionStart());
    const qsizetype to = placeInText(text(), textCursor().selectionEnd());
    auto *copied = new QMimeData;
    copied->setText(text().sliced(from, to - from));
    return copied;
}

void TextBlock::changeEvent(QEvent *event)
{
    QTextEdit::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        forgetHeights();
    // Reapply the marks with the new theme's colours.
    if (event->type() == QEvent::StyleChange)
        applyMarks();
}

void TextBlock::forgetHeights()
{
    m_heights.clear();
    if (m_fitsWidth) {
        const std::unique_ptr<QTextDocument> copy(document()->clone());
        copy->setTextWidth(-1);
        setMaximumWidth(qCeil(copy->idealWidth()) + 2);
    }
    updateGeometry();
}

int TextBlock::heightForWidth(int width) const
{
    const auto known = m_heights.constFind(width);
    if (known != m_heights.constEnd())
        return *known;
    // Measure a copy, because the document itself must keep the widget's width.
    const std::unique_ptr<QTextDocument> copy(document()->clone());
    copy->setTextWidth(width);
    const int height = std::max(qCeil(copy->size().height()), fontMetrics().height()) + 2;
    m_heights.insert(width, height);
    return height;
}

QSize TextBlock::sizeHint() const
{
    const int width = m_fitsWidth ? maximumWidth() : fontMetrics().averageCharWidth() * 40;
    return {width, heightForWidth(width)};
}

QSize TextBlock::minimumSizeHint() const
{
    return {std::min(maximumWidth(), fontMetrics().averageCharWidth() * 12),
            fontMetrics().height() + 2};
}

} // namespace sb::console

#include "moc_text_block.cpp"
