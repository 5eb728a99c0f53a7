#include "console/parts/card.h"

#include "console/style/text_style.h"
#include "console/widgets/text_block.h"

#include <algorithm>

#include <QDialog>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t itemsAtFirst = 8;

/// A dialog has less room, and must show a whole request at once.
int paddingOf(const QWidget &line)
{
    return scaled(qobject_cast<const QDialog *>(line.window()) ? 5 : 10);
}

QBoxLayout *layOutLine(QFrame &line, QBoxLayout::Direction direction)
{
    line.setProperty("role", u"line"_s);
    auto *layout = new QBoxLayout(direction, &line);
    layout->setContentsMargins(spacing::two, paddingOf(line), spacing::two, paddingOf(line) - 1);
    layout->setSpacing(direction == QBoxLayout::LeftToRight ? spacing::one : 0);
    return layout;
}

TextBlock *makeBlock(const QString &name, TextRole role, QWidget *parent)
{
    auto *block = new TextBlock(name, parent);
    block->setFont(fontOf(role));
    if (role == TextRole::Muted || role == TextRole::Small)
        setTone(*block, u"muted"_s);
    return block;
}

void fillWithCaption(QFrame &frame, const CardLine &line)
{
    QBoxLayout *layout = layOutLine(frame, QBoxLayout::TopToBottom);
    layout->setContentsMargins(spacing::two, paddingOf(frame) + 2, spacing::two,
                               paddingOf(frame) + 2);
    TextBlock *caption = makeBlock(Card::tr("Author"), TextRole::Small, &frame);
    caption->setIsName(true);
    caption->show(line.caption);
    TextBlock *text = makeBlock(line.name, TextRole::Quote, &frame);
    text->show(line.text, true);
    layout->addWidget(caption);
    layout->addWidget(text);
}

} // namespace

Card::Card(QWidget *parent)
    : QFrame(parent), m_column(new QVBoxLayout(this)), m_more(new QFrame(this)),
      m_showAll(new QPushButton(m_more))
{
    setProperty("role", u"card"_s);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_showAll->setObjectName(u"showAll"_s);
    m_showAll->setToolTip(tr("Shows the other lines, too"));
    m_showAll->setAutoDefault(false);
    setTone(*m_showAll, u"link"_s);
    layOutLine(*m_more, QBoxLayout::LeftToRight)->addWidget(m_showAll, 0, Qt::AlignLeft);
    connect(m_showAll, &QPushButton::clicked, this, [this] { setUnfolded(true); });
    showLines();
}

void Card::show(const std::vector<CardLine> &items, std::vector<CardLine> rest)
{
    std::erase_if(rest, [](const CardLine &line) { return line.text.text.isEmpty(); });
    if (items == m_items && rest == m_rest)
        return;
    m_items = items;
    m_rest = std::move(rest);
    showLines();
}

void Card::setUnfolded(bool isUnfolded)
{
    if (std::exchange(m_isUnfolded, isUnfolded) != isUnfolded)
        showLines();
}

void Card::showLines()
{
    auto before = std::exchange(m_shown, {});
    while (const QLayoutItem *item = m_column->takeAt(0))
        delete item;
    const auto add = [&](const CardLine &line, bool isItem) {
        // A line that stays keeps its focus, and what the user has selected in it.
        const auto same = std::ranges::find_if(
            before, [&line](const auto &each) { return each.second && each.first == line; });
        QWidget *widget =
            same == before.end() ? makeLine(line, isItem) : std::exchange(same->second, nullptr);
        setTone(*widget, m_shown.empty() ? u"first"_s : QString());
        m_shown.emplace_back(line, widget);
        m_column->addWidget(widget);
        widget->show();
    };
    const std::size_t count =
        m_isUnfolded ? m_items.size() : std::min(m_items.size(), itemsAtFirst);
    for (std::size_t at = 0; at < count; ++at)
        add(m_items[at], true);
    m_column->addWidget(m_more);
    m_showAll->setText(tr("Show all %1").arg(m_items.size()));
    m_more->setVisible(count < m_items.size());
    for (const CardLine &line : m_rest)
        add(line, false);
    for (const auto &[line, widget] : before)
        delete widget;
    alignLeads();
    setVisible(!m_shown.empty());
}

QWidget *Card::makeLine(const CardLine &line, bool isItem)
{
    auto *frame = new QFrame(this);
    if (!line.caption.isEmpty()) {
        fillWithCaption(*frame, line);
        return frame;
    }
    QBoxLayout *layout = layOutLine(*frame, QBoxLayout::LeftToRight);
    if (isItem) {
        QStringList parts{line.lead, line.chip.text, line.text.text};
        parts.removeAll(QString());
        frame->setObjectName(u"cardItem"_s);
        frame->setAccessibleName(parts.join(u", "_s));
    }
    if (!line.lead.isEmpty()) {
        TextBlock *lead = makeBlock(isItem ? line.name : tr("Label"),
                                    isItem ? TextRole::Mono : TextRole::Muted, frame);
        lead->setObjectName(u"lead"_s);
        lead->setIsName(true);
        lead->show(line.lead);
        // Its letters stand on the line of the others.
        auto *lowered = new QVBoxLayout;
        lowered->setContentsMargins(
            0, std::max(0, fontMetrics().ascent() - lead->fontMetrics().ascent()), 0, 0);
        lowered->addWidget(lead);
        layout->addLayout(lowered);
    }
    auto *chip = new ChipLabel(frame);
    chip->show(line.chip);
    layout->addWidget(chip, 0, Qt::AlignTop);
    if (line.text.text.isEmpty()) {
        layout->addStretch(1);
    } else {
        const bool isRemark = isItem || line.lead.isEmpty();
        TextBlock *text = makeBlock(isItem ? tr("Remark") : line.name,
                                    isRemark ? TextRole::Muted : TextRole::Body, frame);
        text->setIsName(true);
        text->show(line.text);
        layout->addWidget(text, 1);
    }
    if (!line.aside.isEmpty()) {
        QLabel *aside = makeLabel(TextRole::Small, line.aside, frame);
        aside->setMinimumHeight(scaled(20));
        layout->addWidget(aside, 0, Qt::AlignTop);
    }
    return frame;
}

void Card::alignLeads()
{
    const QList<TextBlock *> leads = findChildren<TextBlock *>(u"lead"_s);
    int widest = 0;
    for (const TextBlock *lead : leads)
        widest = std::max(widest, lead->fontMetrics().horizontalAdvance(lead->text()));
    // A longer name continues in the next line.
    const int most = std::max(scaled(120), width() * 2 / 5);
    for (TextBlock *lead : leads)
        lead->setFixedWidth(std::min(widest + spacing::three, most));
}

void Card::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    alignLeads();
}

} // namespace sb::console

#include "moc_card.cpp"
