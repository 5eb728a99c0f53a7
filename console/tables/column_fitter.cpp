#include "console/tables/column_fitter.h"

#include "console/tables/table_view.h"

#include <algorithm>
#include <numeric>

#include <QHeaderView>
#include <QScopedValueRollback>

namespace sb::console {

namespace {

/// Returns a column's minimum width, which always fits its heading.
int minWidth(const ColumnNeed &column, bool isCrowded)
{
    // Truncating a short text saves little, so a crowded table only does that as a last resort. A
    // long text is truncated before its column is omitted.
    constexpr int longText = 200;
    const int crowded = column.isName ? column.usual : std::min(column.usual, longText);
    if (column.whole <= (isCrowded ? crowded : column.usual * 5 / 4))
        return column.whole;
    // A narrower column is unreadable.
    constexpr int readable = 120;
    return std::max(column.min,
                    column.isName ? column.usual : std::min(readable, column.usual / 2));
}

/// Returns the widths that result if each column gets `share` times its usual width. No column gets
/// less than its entry in `least`, or more than its text needs.
std::vector<int> widthsAt(double share, const std::vector<ColumnNeed> &columns,
                          const std::vector<int> &least)
{
    std::vector<int> widths;
    for (std::size_t at = 0; at < columns.size(); ++at) {
        const ColumnNeed &column = columns[at];
        const double weight = column.isName ? 1.5 : 1;
        widths.push_back(column.isFixed ? column.usual
                                        : std::clamp(qRound(share * weight * column.usual),
                                                     least[at], column.whole));
    }
    return widths;
}

int sumOf(const std::vector<int> &widths)
{
    return std::accumulate(widths.begin(), widths.end(), 0);
}

} // namespace

std::vector<int> sharedWidths(const std::vector<ColumnNeed> &columns, int room)
{
    std::vector<int> least;
    for (const bool isCrowded : {false, true}) {
        least.clear();
        for (const ColumnNeed &column : columns)
            least.push_back(minWidth(column, isCrowded));
        if (sumOf(widthsAt(0, columns, least)) <= room)
            break;
    }
    // The total width grows with the share, so a binary search finds the largest share that fits.
    double low = 0;
    double high = room;
    for (int step = 0; step < 24; ++step) {
        const double middle = (low + high) / 2;
        (sumOf(widthsAt(middle, columns, least)) <= room ? low : high) = middle;
    }
    std::vector<int> widths = widthsAt(low, columns, least);
    int spare = room - sumOf(widths);
    for (std::size_t at = 0; at < columns.size(); ++at) {
        if (columns[at].isFixed || spare <= 0)
            continue;
        const int added = std::clamp(columns[at].usual - widths[at], 0, spare);
        widths[at] += added;
        spare -= added;
    }
    if (spare > 0 && !columns.empty() && !columns.back().isFixed)
        widths.back() += spare;
    return widths;
}

std::set<std::size_t> columnsWithoutRoom(const std::vector<ColumnNeed> &columns, int room)
{
    constexpr std::size_t fewest = 3;
    int needed = 0;
    std::vector<std::size_t> order;
    for (std::size_t at = columns.size(); at-- > 0;) {
        const ColumnNeed &column = columns[at];
        needed += column.isFixed ? column.usual : minWidth(column, true);
        if (!column.isFixed && !column.isName)
            order.push_back(at);
    }
    std::stable_sort(order.begin(), order.end(), [&columns](std::size_t left, std::size_t right) {
        return columns[left].rank > columns[right].rank;
    });
    std::set<std::size_t> leftOut;
    for (const std::size_t at : order) {
        if (needed <= room || columns.size() - leftOut.size() <= fewest)
            break;
        leftOut.insert(at);
        needed -= minWidth(columns[at], true);
    }
    return leftOut;
}

ColumnFitter::ColumnFitter(TableView &view) : QObject(&view), m_view(view)
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(0);
    connect(&m_soon, &QTimer::timeout, this, &ColumnFitter::fit);
    connect(view.horizontalHeader(), &QHeaderView::sectionResized, this,
            &ColumnFitter::followResize);
}

int ColumnFitter::usualWidth(int column) const
{
    // The models define widths for the default font size.
    const qreal scale = std::max(1.0, m_view.fontMetrics().averageCharWidth() / 7.0);
    return qRound(m_view.table()->table().styleOf(column).width * scale);
}

void ColumnFitter::setFixedColumns(std::set<int> columns)
{
    m_fixed = std::move(columns);
    fitSoon();
}

void ColumnFitter::followChoice(int column, bool isWanted)
{
    m_leftOut.erase(column);
    if (isWanted)
        m_chosen.insert(column);
    else
        m_chosen.erase(column);
}

int ColumnFitter::rankOf(int column) const
{
    return m_chosen.contains(column) ? -1 : m_view.table()->table().styleOf(column).rank;
}

void ColumnFitter::fitSoon()
{
    m_soon.start();
}

std::vector<int> ColumnFitter::wantedColumns() const
{
    std::vector<int> columns;
    const QHeaderView &header = *m_view.horizontalHeader();
    for (int visual = 0; visual < header.count(); ++visual) {
        const int column = header.logicalIndex(visual);
        if (!header.isSectionHidden(column) || m_leftOut.count(column) > 0)
            columns.push_back(column);
    }
    return columns;
}

void ColumnFitter::fit()
{
    m_soon.stop();
    // Wait until the table is visible, because its style isn't known before that.
    if (m_isFitting || !m_view.table() || !m_view.isVisible() || m_view.showsRows())
        return;
    QHeaderView &header = *m_view.horizontalHeader();
    m_whole.resize(static_cast<std::size_t>(header.count()));
    m_least.resize(static_cast<std::size_t>(header.count()));
    std::vector<int> shown = wantedColumns();
    std::vector<ColumnNeed> needs;
    std::vector<int> current;
    for (const int column : shown) {
        const bool isFixed = m_fixed.contains(column);
        int &least = m_least[static_cast<std::size_t>(column)];
        // A hidden heading has no size, so keep its last known width.
        if (!header.isSectionHidden(column))
            least = header.sectionSizeHint(column);
        int &whole = m_whole[static_cast<std::size_t>(column)];
        current.push_back(isFixed ? whole : std::max(least, m_view.widthOfTexts(column)));
        whole = std::max(whole, current.back());
        needs.push_back(
            {.min = least,
             .usual = isFixed ? header.sectionSize(column) : std::max(least, usualWidth(column)),
             .whole = whole,
             .isName = m_view.table()->table().styleOf(column).isName,
             .isFixed = isFixed,
             .rank = rankOf(column)});
    }
    const int room = m_view.viewport()->width();
    const QScopedValueRollback<bool> isFitting(m_isFitting, true);
    const std::set<std::size_t> withoutRoom = columnsWithoutRoom(needs, room);
    for (std::size_t at = 0; at < shown.size(); ++at) {
        const bool isLeftOut = withoutRoom.contains(at);
        if (isLeftOut)
            m_leftOut.insert(shown[at]);
        else
            m_leftOut.erase(shown[at]);
        if (header.isSectionHidden(shown[at]) != isLeftOut)
            header.setSectionHidden(shown[at], isLeftOut);
    }
    for (std::size_t at = shown.size(); at-- > 0;) {
        if (m_leftOut.count(shown[at]) == 0)
            continue;
        const auto place = static_cast<std::ptrdiff_t>(at);
        shown.erase(shown.begin() + place);
        needs.erase(needs.begin() + place);
        current.erase(current.begin() + place);
    }
    const int remembered =
        std::accumulate(needs.begin(), needs.end(), 0,
                        [](int sum, const ColumnNeed &need) { return sum + need.whole; });
    // If the remembered widths come from longer texts (e.g. from before a filter) and no longer all
    // fit, shrink them to the current texts.
    const int unused = remembered - sumOf(current);
    if (remembered > room && unused > m_view.fontMetrics().averageCharWidth() * 6) {
        for (std::size_t at = 0; at < shown.size(); ++at) {
            needs[at].whole = current[at];
            m_whole[static_cast<std::size_t>(shown[at])] = current[at];
        }
    }
    const std::vector<int> widths = sharedWidths(needs, room);
    for (std::size_t at = 0; at < shown.size(); ++at)
        header.resizeSection(shown[at], widths[at]);
}

void ColumnFitter::followResize(int column, int before, int now)
{
    // A size of 0 means that the column was hidden or shown.
    if (m_isFitting || !m_view.isVisible() || before == 0 || now == 0)
        return;
    m_fixed.insert(column);
    fillWithLast();
    Q_EMIT widthSetByUser();
}

void ColumnFitter::fillWithLast()
{
    // Only adjust the last column while the user drags. Resizing the others would move the edge
    // away from the mouse.
    QHeaderView &header = *m_view.horizontalHeader();
    const int last = m_view.shownColumns().back();
    if (m_fixed.contains(last))
        return;
    const int room = m_view.viewport()->width() - (header.length() - header.sectionSize(last));
    const QScopedValueRollback<bool> isFitting(m_isFitting, true);
    header.resizeSection(last, std::max(room, header.sectionSizeHint(last)));
}

} // namespace sb::console

#include "moc_column_fitter.cpp"
