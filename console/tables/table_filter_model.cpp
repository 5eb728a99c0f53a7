#include "console/tables/table_filter_model.h"

#include "console/style/icon.h"
#include "shared/core/system.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

TableFilterModel::TableFilterModel(TableModel &source, QObject *parent)
    : QSortFilterProxyModel(parent), m_table(source)
{
    const auto resize = [this] {
        m_texts.assign(static_cast<std::size_t>(m_table.rowCount()), std::nullopt);
        m_keys.assign(m_texts.size(), std::nullopt);
    };
    resize();
    // Connect these before setSourceModel, so that they run before the base class's slots, which
    // read the texts.
    connect(&source, &QAbstractItemModel::modelReset, this, resize);
    connect(&source, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex &, int first, int last) {
                const auto count = static_cast<std::size_t>(last - first + 1);
                m_texts.insert(m_texts.begin() + first, count, std::nullopt);
                m_keys.insert(m_keys.begin() + first, count, std::nullopt);
            });
    connect(&source, &QAbstractItemModel::rowsRemoved, this,
            [this](const QModelIndex &, int first, int last) {
                m_texts.erase(m_texts.begin() + first, m_texts.begin() + last + 1);
                m_keys.erase(m_keys.begin() + first, m_keys.begin() + last + 1);
            });
    connect(&source, &QAbstractItemModel::dataChanged, this,
            [this](const QModelIndex &first, const QModelIndex &last) {
                std::fill(m_texts.begin() + first.row(), m_texts.begin() + last.row() + 1,
                          std::nullopt);
                std::fill(m_keys.begin() + first.row(), m_keys.begin() + last.row() + 1,
                          std::nullopt);
            });
    connect(&m_whenIdle, &QTimer::timeout, this, &TableFilterModel::prepareTexts);
    connect(&source, &QAbstractItemModel::modelReset, this, [this] { m_whenIdle.start(); });
    connect(&source, &QAbstractItemModel::rowsInserted, this, [this] { m_whenIdle.start(); });
    connect(&source, &QAbstractItemModel::dataChanged, this, [this] { m_whenIdle.start(); });
    setSourceModel(&source);
    for (const auto signal : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(this, signal, this, &TableFilterModel::rowsChanged);
    connect(this, &QAbstractItemModel::layoutChanged, this, &TableFilterModel::rowsChanged);
    connect(this, &QAbstractItemModel::modelReset, this, &TableFilterModel::rowsChanged);
}

void TableFilterModel::setQuickFilter(const QString &text)
{
    const QStringList words = text.toLower().split(u' ', Qt::SkipEmptyParts);
    if (words == m_words)
        return;
    m_words = words;
    invalidate();
    Q_EMIT filtersChanged();
}

void TableFilterModel::setColumnFilter(int column, const QString &text)
{
    if (text == columnFilter(column))
        return;
    if (text.isEmpty())
        m_columnFilters.erase(column);
    else
        m_columnFilters[column] = text;
    invalidate();
    Q_EMIT headerDataChanged(Qt::Horizontal, column, column);
    Q_EMIT filtersChanged();
}

void TableFilterModel::clearColumnFilters()
{
    while (!m_columnFilters.empty())
        setColumnFilter(m_columnFilters.begin()->first, {});
}

QString TableFilterModel::columnFilter(int column) const
{
    const auto found = m_columnFilters.find(column);
    return found == m_columnFilters.end() ? QString() : found->second;
}

bool TableFilterModel::isFiltering() const
{
    return !m_words.isEmpty() || !m_columnFilters.empty();
}

void TableFilterModel::setFolded(const QSet<QString> &ids)
{
    // Don't use invalidateRowsFilter, which would scan the whole list once for each run of hidden
    // rows.
    if (std::exchange(m_folded, ids) != ids && !isFiltering())
        invalidate();
}

bool TableFilterModel::filterAcceptsRow(int row, const QModelIndex &) const
{
    return isFiltering() ? matches(row)
                         : m_folded.isEmpty() || !m_folded.contains(m_table.rowId(row));
}

bool TableFilterModel::matches(int row) const
{
    for (const auto &[column, text] : m_columnFilters) {
        if (!m_table.cellSearchText(row, column).contains(text, Qt::CaseInsensitive))
            return false;
    }
    return std::all_of(m_words.begin(), m_words.end(),
                       [&](const QString &word) { return textOf(row).contains(word); });
}

const QString &TableFilterModel::textOf(int row) const
{
    auto &text = m_texts[static_cast<std::size_t>(row)];
    if (!text)
        text = m_table.searchText(row);
    return *text;
}

/// Precomputes a batch of search texts. Computing them all when the user starts typing would freeze
/// the window for seconds on a long list.
void TableFilterModel::prepareTexts()
{
    constexpr int textsAtOnce = 500;
    int made = 0;
    for (std::size_t row = 0; row < m_texts.size(); ++row) {
        if (m_texts[row])
            continue;
        m_texts[row] = m_table.searchText(static_cast<int>(row));
        if (++made == textsAtOnce)
            return;
    }
    m_whenIdle.stop();
}

bool TableFilterModel::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    if (m_table.hasOrder(left.column()))
        return m_table.isLess(left.column(), left.row(), right.row());
    // Avoid sort keys on Windows, where Qt compares their bytes in the wrong order.
    if (core::isWindows)
        return m_collator.compare(left.data().toString(), right.data().toString()) < 0;
    if (std::exchange(m_keyColumn, left.column()) != left.column())
        std::fill(m_keys.begin(), m_keys.end(), std::nullopt);
    return keyOf(left).compare(keyOf(right)) < 0;
}

const QCollatorSortKey &TableFilterModel::keyOf(const QModelIndex &cell) const
{
    auto &key = m_keys[static_cast<std::size_t>(cell.row())];
    if (!key)
        key.emplace(m_collator.sortKey(cell.data().toString()));
    return *key;
}

QVariant TableFilterModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    // Number rows by display position. The base class would use the source model's numbers.
    if (orientation == Qt::Vertical)
        return role == Qt::DisplayRole ? QVariant(section + 1) : QVariant();
    if (role == Qt::DecorationRole && m_columnFilters.contains(section))
        return icon(u"filter"_s, Tone::Info);
    return QSortFilterProxyModel::headerData(section, orientation, role);
}

} // namespace sb::console

#include "moc_table_filter_model.cpp"
