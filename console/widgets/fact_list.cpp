#include "console/widgets/fact_list.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

FactList::FactList(QWidget *parent) : QWidget(parent), m_grid(new QGridLayout)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(m_grid);
    column->addStretch(1);
    m_grid->setVerticalSpacing(spacing::half);
    m_grid->setHorizontalSpacing(spacing::two);
}

void FactList::setFacts(const std::vector<Fact> &facts)
{
    std::size_t used = 0;
    for (const Fact &fact : facts) {
        if (fact.value.isEmpty())
            continue;
        if (used == m_lines.size()) {
            Line line{makeLabel(TextRole::Muted, {}, this)};
            // Match the margin above the value's first line.
            line.name->setContentsMargins(0, 1, 0, 0);
            m_lines.push_back(line);
        }
        Line &line = m_lines[used++];
        if (!line.value || line.isMono != fact.isMono)
            makeValue(line, fact.isMono);
        line.name->setText(fact.isBare ? QString() : fact.name);
        line.name->setVisible(!fact.isBare);
        line.isBare = fact.isBare;
        line.value->setAccessibleName(fact.name);
        line.value->show();
        line.value->setSentence(fact.value, fact.hasLinks, fact.open);
    }
    for (std::size_t at = used; at < m_lines.size(); ++at) {
        m_lines[at].name->hide();
        m_lines[at].value->hide();
    }
    m_used = used;
    place();
}

/// Recreates the value's widget to change its font. The style sheet remembers each widget's first
/// font, and restores it when the theme changes.
void FactList::makeValue(Line &line, bool isMono)
{
    delete line.value;
    line.value = new TextBlock({}, this);
    line.value->setIsName(true);
    line.value->setFont(fontOf(isMono ? TextRole::Mono : TextRole::Body));
    line.isMono = isMono;
    m_cells.clear();
}

bool FactList::fitsBeside(const Line &line, int room) const
{
    // Don't measure more than this, because longer text can't fit anyway.
    constexpr qsizetype maxMeasured = 200;
    const QFontMetrics metrics = line.value->fontMetrics();
    const QStringList lines = line.value->toPlainText().left(maxMeasured).split(u'\n');
    return std::all_of(lines.begin(), lines.end(), [&](const QString &text) {
        return metrics.horizontalAdvance(text) <= room;
    });
}

void FactList::place()
{
    int nameWidth = 0;
    for (std::size_t at = 0; at < m_used; ++at)
        nameWidth = std::max(nameWidth, m_lines[at].name->sizeHint().width());
    // The width at which two timestamps and their names fit side by side. A longer value gets a
    // whole row.
    constexpr int charactersOfTwo = 90;
    const bool isWide = width() >= fontMetrics().averageCharWidth() * charactersOfTwo;
    const int room = width() / 2 - nameWidth - spacing::four;
    std::vector<GridCell> cells;
    GridCell next;
    bool followsList = false;
    for (std::size_t at = 0; at < m_lines.size(); ++at) {
        const bool isBare = m_lines[at].isBare;
        const bool isAlone = !isWide || isBare || at >= m_used || !fitsBeside(m_lines[at], room);
        if (isAlone && next.column > 0)
            next = {next.row + 1, 0};
        next.isAlone = isAlone;
        cells.push_back(next);
        // A value without a name is indented if it follows a list of keys, which it describes.
        // Otherwise, it starts at the left edge, where it can't be mistaken for part of a user's
        // text.
        if (isBare && !followsList)
            cells.back().column = -1;
        followsList = isBare ? followsList : m_lines[at].isMono;
        next = isAlone || next.column > 0 ? GridCell{next.row + 1, 0} : GridCell{next.row, 2};
    }
    if (cells == m_cells)
        return;
    m_cells = std::move(cells);
    for (std::size_t at = 0; at < m_lines.size(); ++at) {
        const auto &[row, column, isAlone] = m_cells[at];
        m_grid->addWidget(m_lines[at].name, row, std::max(column, 0), Qt::AlignTop);
        const int span = (isAlone && isWide ? 3 : 1) + (column < 0 ? 1 : 0);
        m_grid->addWidget(m_lines[at].value, row, column + 1, 1, span, Qt::AlignTop);
    }
    m_grid->setColumnStretch(1, 1);
    m_grid->setColumnStretch(3, isWide ? 1 : 0);
}

void FactList::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    place();
}

} // namespace sb::console

#include "moc_fact_list.cpp"
