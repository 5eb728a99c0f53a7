#include "console/parts/card.h"

#include "console/style/text_style.h"
#include "console/widgets/text_block.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

Card::Card(QWidget *parent)
    : QFrame(parent), m_column(new QVBoxLayout(this)), m_more(new QFrame(this)),
      m_showAll(new QPushButton(m_more))
{
    setProperty("role", u"card"_s);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_showAll->setObjectName(u"showAll"_s);
    m_showAll->setToolTip(tr("Show the remaining rows"));
    m_showAll->setAutoDefault(false);
    setTone(*m_showAll, u"link"_s);
    m_more->setProperty("role", u"line"_s);
    auto *last = new QHBoxLayout(m_more);
    last->setContentsMargins(spacing::two, spacing::one, spacing::two, spacing::one - 1);
    last->addWidget(m_showAll, 0, Qt::AlignLeft);
    connect(m_showAll, &QPushButton::clicked, this, [this] { setUnfolded(true); });
    showLines();
}

void Card::setLines(const std::vector<CardLine> &items, std::vector<CardLine> rest)
{
    std::erase_if(
        rest, [](const CardLine &line) { return line.text.text.isEmpty() && line.cells.empty(); });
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
        // Reuse unchanged lines, so that they keep their focus and text selection.
        const auto same = std::ranges::find_if(
            before, [&line](const CardLineView *each) { return each && each->line() == line; });
        CardLineView *widget = nullptr;
        if (same == before.end()) {
            widget = new CardLineView(line, isItem, this);
        } else {
            widget = std::exchange(*same, nullptr);
            widget->renew(line);
        }
        setTone(*widget, m_shown.empty() ? u"first"_s : QString());
        m_shown.push_back(widget);
        m_column->addWidget(widget);
        widget->show();
    };
    // A first line that has only cells is the header row, and doesn't count as an item.
    const std::size_t heads =
        !m_items.empty() && m_items.front().lead.isEmpty() && !m_items.front().cells.empty() ? 1
                                                                                             : 0;
    const std::size_t count =
        m_isUnfolded ? m_items.size() : std::min(m_items.size(), heads + itemsAtFirst);
    for (std::size_t at = 0; at < count; ++at)
        add(m_items[at], true);
    m_column->addWidget(m_more);
    m_showAll->setText(tr("Show all %1").arg(m_items.size() - heads));
    m_more->setVisible(count < m_items.size());
    for (const CardLine &line : m_rest)
        add(line, false);
    std::erase(before, nullptr);
    // Delete the old lines later, because one of their links may have triggered this update.
    for (CardLineView *former : before) {
        former->hide();
        former->deleteLater();
    }
    alignLeads();
    setVisible(!m_shown.empty());
}

void Card::alignLeads()
{
    const auto widthOfTick = [](const CardLineView *view) {
        return view->line().tick.toggle ? scaled(18) + spacing::one : 0;
    };
    int widest = 0;
    for (const CardLineView *view : m_shown) {
        if (const TextBlock *lead = view->lead())
            widest = std::max(widest, widthOfTick(view) +
                                          lead->fontMetrics().horizontalAdvance(lead->text()));
    }
    // Limit the column's width. Longer names wrap.
    const int most = std::max(scaled(120), width() * 2 / 5);
    for (const CardLineView *view : m_shown) {
        if (view->lead())
            view->lead()->setFixedWidth(std::min(widest + spacing::three, most) -
                                        widthOfTick(view));
    }
}

void Card::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    alignLeads();
}

} // namespace sb::console

#include "moc_card.cpp"
