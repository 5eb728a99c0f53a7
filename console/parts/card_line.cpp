#include "console/parts/card_line.h"

#include "console/parts/badge_label.h"
#include "console/style/tr.h"
#include "console/widgets/icon_label.h"
#include "console/widgets/text_block.h"

#include <QCheckBox>
#include <QDialog>
#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Height of a line of text with its chip.
constexpr int heightOfText = 20;

/// Dialogs use less padding, because they have less room and must show a whole request at once.
int paddingOf(const QWidget &line)
{
    return scaled(qobject_cast<const QDialog *>(line.window()) ? 5 : 10);
}

QString spokenCell(const Cell &cell)
{
    const QString text = (cell.text.text + u' ' + cell.chip.text).trimmed();
    if (cell.check == Cell::Check::None)
        return text;
    return (cell.check == Cell::Check::Yes ? tr("yes: %1") : tr("no: %1")).arg(text);
}

QWidget *makeCheck(Cell::Check check, QWidget *parent)
{
    auto *sign = new IconLabel(16, parent);
    if (check == Cell::Check::Yes)
        sign->showIcon(u"done"_s, Tone::Good);
    else
        sign->showIcon(u"cancel"_s, Tone::Muted);
    sign->setAlignment(Qt::AlignCenter);
    sign->setFixedSize(16, scaled(heightOfText));
    return sign;
}

void addChipTo(QBoxLayout &layout, const Chip &chip, Qt::Alignment alignment, QWidget *parent)
{
    if (chip.text.isEmpty())
        return;
    auto *label = new ChipLabel(parent);
    label->setChip(chip);
    layout.addWidget(label, 0, alignment);
}

/// Content is centred vertically if the line has a round badge or a note, and top-aligned
/// otherwise.
Qt::Alignment alignmentIn(const CardLine &line)
{
    return line.badge.isRound() || !line.note.text.isEmpty() ? Qt::AlignVCenter : Qt::AlignTop;
}

} // namespace

QString spokenText(const CardLine &line)
{
    QStringList parts{line.lead, line.title.text, line.note.text, line.chip.text, line.text.text};
    for (const Cell &cell : line.cells)
        parts.append(spokenCell(cell));
    parts.append(line.status.text);
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

CardLineView::CardLineView(const CardLine &line, bool isItem, QWidget *parent)
    : QFrame(parent), m_line(line)
{
    setProperty("role", u"line"_s);
    const bool isQuote = !line.caption.isEmpty();
    auto *layout =
        new QBoxLayout(isQuote ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight, this);
    layout->setSpacing(isQuote ? 0 : spacing::one);
    if (isQuote) {
        layout->setContentsMargins(spacing::two, paddingOf(*this) + 2, spacing::two,
                                   paddingOf(*this) + 2);
        layout->addWidget(
            addBlock(console::tr("Author"), TextRole::Small, [this] { return m_line.caption; }));
        auto *text = new TextBlock(line.name, this);
        text->setFont(fontOf(TextRole::Quote));
        text->setSentence(line.text, true);
        layout->addWidget(text);
        return;
    }
    int padding = paddingOf(*this);
    if (line.badge.isRound())
        padding += line.note.text.isEmpty() ? -2 : 4;
    // Drop the padding, so that the hairlines between cells span the full height.
    if (!line.cells.empty())
        padding = 0;
    layout->setContentsMargins(spacing::two, padding, spacing::two, std::max(0, padding - 1));
    if (isItem) {
        setObjectName(u"cardItem"_s);
        setAccessibleName(spokenText(line));
    }
    addStart(*layout, isItem);
    if (line.cells.empty())
        addTexts(*layout, isItem);
    else
        addCells(*layout);
    addEnd(*layout);
}

void CardLineView::renew(const CardLine &line)
{
    m_line = line;
    for (const auto &renewal : m_renewals)
        renewal();
}

TextBlock *CardLineView::addBlock(const QString &name, TextRole role,
                                  const std::function<Sentence()> &sentence)
{
    auto *block = new TextBlock(name, this);
    block->setFont(fontOf(role));
    if (role == TextRole::Muted || role == TextRole::Small)
        setTone(*block, u"muted"_s);
    block->setIsName(true);
    m_renewals.emplace_back([block, sentence] { block->setSentence(sentence()); })();
    return block;
}

void CardLineView::addStart(QBoxLayout &layout, bool isItem)
{
    const int above = m_line.cells.empty() ? 0 : paddingOf(*this) - 1;
    const auto addLowered = [&](QWidget *widget, int more) {
        auto *lowered = new QVBoxLayout;
        lowered->setContentsMargins(0, above + more, 0, above);
        lowered->addWidget(widget);
        lowered->addStretch();
        layout.addLayout(lowered);
    };
    if (m_line.tick.toggle) {
        auto *box = new QCheckBox(this);
        box->setObjectName(u"tick"_s);
        box->setAccessibleName(spokenText(m_line));
        box->setToolTip(console::tr("Select this key for “Read…”, “Rotate…” and “Change…”"));
        box->setFixedWidth(scaled(18));
        connect(box, &QCheckBox::clicked, this, [this] { Callback(m_line.tick.toggle)(); });
        m_renewals.emplace_back([this, box] { box->setChecked(m_line.tick.isSet); })();
        addLowered(box, 2);
    }
    if (m_line.badge.isRound()) {
        const int side = scaled(m_line.note.text.isEmpty() ? 28 : 32);
        layout.addWidget(new BadgeLabel(m_line.badge, side, this), 0, Qt::AlignVCenter);
        layout.addSpacing(m_line.note.text.isEmpty() ? 2 : 6);
    } else if (!m_line.badge.isEmpty()) {
        addLowered(new BadgeLabel(m_line.badge, scaled(16), this), scaled(2));
    }
    if (m_line.lead.isEmpty() && m_line.cells.empty())
        return;
    m_lead = addBlock(isItem && !m_line.name.isEmpty() ? m_line.name : console::tr("Label"),
                      m_line.leadRole.value_or(isItem ? TextRole::Mono : TextRole::Muted),
                      [this] { return m_line.lead; });
    m_lead->setObjectName(u"lead"_s);
    // Align the lead's baseline with that of the other text.
    addLowered(m_lead, std::max(0, fontMetrics().ascent() - m_lead->fontMetrics().ascent()));
}

void CardLineView::addTexts(QBoxLayout &layout, bool isItem)
{
    const bool hasTitle = !m_line.title.text.isEmpty();
    const bool hasText = !m_line.text.text.isEmpty();
    const bool isFollowed = hasText || !m_line.chip.text.isEmpty();
    if (hasTitle) {
        auto *lines = new QVBoxLayout;
        lines->setSpacing(0);
        TextBlock *title = addBlock(m_line.name.isEmpty() ? console::tr("Line") : m_line.name,
                                    TextRole::Body, [this] { return m_line.title; });
        lines->addStretch();
        lines->addWidget(title);
        if (!m_line.note.text.isEmpty())
            lines->addWidget(
                addBlock(console::tr("Remark"), TextRole::Muted, [this] { return m_line.note; }));
        else if (isFollowed)
            title->fitWidthToText();
        lines->addStretch();
        // The stretch factor must far outweigh that of the empty space after the title.
        layout.addLayout(lines, 100);
    }
    addChipTo(layout, m_line.chip, alignmentIn(m_line), this);
    if (hasText) {
        const bool isRemark = isItem || m_line.lead.isEmpty();
        auto *middle = new QVBoxLayout;
        middle->addWidget(
            addBlock(isItem || m_line.name.isEmpty() ? console::tr("Remark") : m_line.name,
                     isRemark ? TextRole::Muted : TextRole::Body, [this] { return m_line.text; }));
        if (alignmentIn(m_line) == Qt::AlignVCenter) {
            middle->insertStretch(0);
            middle->addStretch();
        }
        layout.addLayout(middle, 100);
    } else if (!hasTitle || isFollowed) {
        layout.addStretch(1);
    }
}

void CardLineView::addCells(QBoxLayout &layout)
{
    const bool isRuled = m_line.columns == 0;
    const int columns = isRuled ? static_cast<int>(m_line.cells.size()) : m_line.columns;
    const int padding = paddingOf(*this) - 1;
    auto *grid = new QGridLayout;
    grid->setSpacing(isRuled ? 0 : spacing::half);
    grid->setContentsMargins(0, isRuled ? 0 : padding, 0, isRuled ? 0 : padding - 1);
    for (int column = 0; column < columns; ++column)
        grid->setColumnStretch(column, 1);
    for (std::size_t at = 0; at < m_line.cells.size(); ++at) {
        const Cell &cell = m_line.cells[at];
        auto *frame = new QFrame(this);
        frame->setProperty("role", isRuled ? u"cell"_s : QString());
        if (!cell.tip.isEmpty())
            frame->setToolTip(u"<p>%1</p>"_s.arg(cell.tip.toHtmlEscaped()));
        // Ignore the size hint, so that all columns are equally wide regardless of their text.
        QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        frame->setSizePolicy(policy);
        auto *inside = new QHBoxLayout(frame);
        inside->setContentsMargins(isRuled ? QMargins(spacing::two, padding, spacing::half, padding)
                                           : QMargins());
        inside->setSpacing(isRuled ? spacing::one : spacing::half);
        if (cell.check != Cell::Check::None)
            inside->addWidget(makeCheck(cell.check, frame), 0, Qt::AlignTop);
        addChipTo(*inside, cell.chip, Qt::AlignTop, frame);
        if (cell.text.text.isEmpty())
            inside->addStretch(1);
        else
            inside->addWidget(
                addBlock(spokenCell(cell),
                         cell.check == Cell::Check::No ? TextRole::Muted : TextRole::Body,
                         [this, at] { return m_line.cells[at].text; }),
                1);
        // NOLINTNEXTLINE(clang-analyzer-core.DivideZero): only a line without cells has no columns
        grid->addWidget(frame, static_cast<int>(at) / columns, static_cast<int>(at) % columns);
    }
    layout.addLayout(grid, 1);
}

void CardLineView::addEnd(QBoxLayout &layout)
{
    const Qt::Alignment alignment = alignmentIn(m_line);
    if (!m_line.aside.isEmpty()) {
        QLabel *aside = makeLabel(TextRole::Small, m_line.aside, this);
        aside->setMinimumHeight(scaled(heightOfText));
        layout.addWidget(aside, 0, alignment);
    }
    addChipTo(layout, m_line.status, alignment, this);
    for (std::size_t at = 0; at < m_line.actions.size(); ++at) {
        auto *button = new ActionButton(this);
        // Use a common minimum width, so that the buttons of neighbouring lines match.
        if (m_line.actions[at].isButton)
            button->setMinimumWidth(scaled(124));
        m_renewals.emplace_back(
            [this, button, at] { button->setAction(m_line.actions[at], spokenText(m_line)); })();
        layout.addWidget(button, 0, alignment);
    }
}

} // namespace sb::console
