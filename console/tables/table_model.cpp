#include "console/tables/table_model.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <algorithm>
#include <utility>

#include <QFont>
#include <QHash>

namespace sb::console {

void TableModel::setHasMore(bool more)
{
    if (m_hasMore == more)
        return;
    m_hasMore = more;
    Q_EMIT stateChanged();
}

void TableModel::beginLoading()
{
    setState(State::Loading);
}

void TableModel::fail(const QString &problem)
{
    setState(State::Failed, problem);
}

QString TableModel::searchText(int row) const
{
    QString text = (m_spokenText ? m_spokenText(row) : QString()).toLower() + u'\n';
    for (int column = 0; column < columnCount(); ++column)
        text += cellSearchText(row, column) + QLatin1Char('\n');
    return text;
}

void TableModel::setState(State state, const QString &problem)
{
    if (m_state == state && m_problem == problem)
        return;
    m_state = state;
    m_problem = problem;
    Q_EMIT stateChanged();
}

void TableModel::addCollected(const QString &id, bool isFirst)
{
    m_collected.push_back({.id = id, .place = m_collected.size(), .isFirst = isFirst});
}

void TableModel::dropCollected()
{
    m_collected.clear();
    dropCollectedValues();
}

std::vector<TableModel::Collected> TableModel::takeCollected(QSet<QString> known)
{
    std::vector<Collected> rows;
    for (const Collected &row : std::exchange(m_collected, {})) {
        // Skip duplicates: a row that moves to a later page between two calls arrives twice.
        if (!known.contains(row.id))
            rows.push_back(row);
        known.insert(row.id);
    }
    return rows;
}

void TableModel::showCollected()
{
    std::stable_partition(m_collected.begin(), m_collected.end(),
                          [](const Collected &row) { return row.isFirst; });
    const std::vector<Collected> wanted = takeCollected({});
    if (differsLittleFrom(wanted)) {
        updateInPlace(wanted);
    } else {
        beginResetModel();
        removeAll();
        for (const Collected &row : wanted)
            insertAt(rowCount(), row);
        endResetModel();
    }
    dropCollected();
    setState(m_ids.isEmpty() ? State::Empty : State::Ready);
}

void TableModel::appendCollected()
{
    const std::vector<Collected> added = takeCollected(m_idSet);
    if (!added.empty()) {
        beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(added.size()) - 1);
        for (const Collected &row : added)
            insertAt(rowCount(), row);
        endInsertRows();
    }
    dropCollected();
    setState(m_ids.isEmpty() ? State::Empty : State::Ready);
}

bool TableModel::differsLittleFrom(const std::vector<Collected> &wanted) const
{
    constexpr qsizetype maxSingleSteps = 64;
    QHash<QString, qsizetype> positions;
    for (const Collected &row : wanted)
        positions.insert(row.id, positions.size());
    qsizetype kept = 0;
    qsizetype last = 0;
    for (const QString &id : m_ids) {
        const auto position = positions.constFind(id);
        if (position == positions.constEnd())
            continue;
        if (*position < last)
            return false;
        last = *position;
        ++kept;
    }
    return kept > 0 && m_ids.size() + positions.size() - 2 * kept <= maxSingleSteps;
}

void TableModel::updateInPlace(const std::vector<Collected> &wanted)
{
    QSet<QString> staying;
    for (const Collected &row : wanted)
        staying.insert(row.id);
    for (int row = rowCount() - 1; row >= 0; --row) {
        if (!staying.contains(m_ids.at(row)))
            removeAt(row);
    }
    int firstChanged = -1;
    int lastChanged = -1;
    for (int row = 0; row < static_cast<int>(wanted.size()); ++row) {
        const Collected &collected = wanted[static_cast<std::size_t>(row)];
        if (row >= rowCount() || m_ids.at(row) != collected.id) {
            beginInsertRows({}, row, row);
            insertAt(row, collected);
            endInsertRows();
        } else if (updateValue(row, collected.place)) {
            firstChanged = firstChanged < 0 ? row : firstChanged;
            lastChanged = row;
        }
    }
    // One signal for all rows, because sorting and filtering process the whole list each time.
    if (firstChanged >= 0)
        rowsChanged(firstChanged, lastChanged);
}

void TableModel::insertAt(int row, const Collected &collected)
{
    m_ids.insert(row, collected.id);
    m_idSet.insert(collected.id);
    insertValue(row, collected.place);
}

void TableModel::removeAll()
{
    removeValues(0, rowCount());
    m_ids.clear();
    m_idSet.clear();
}

void TableModel::removeAt(int row)
{
    beginRemoveRows({}, row, row);
    m_idSet.remove(m_ids.takeAt(row));
    removeValues(row, 1);
    endRemoveRows();
}

void TableModel::rowsChanged(int first, int last)
{
    Q_EMIT dataChanged(index(first, 0), index(last, columnCount() - 1));
}

void TableModel::refreshTexts()
{
    if (!m_ids.isEmpty())
        rowsChanged(0, rowCount() - 1);
}

void TableModel::clear()
{
    beginResetModel();
    removeAll();
    endResetModel();
    setHasMore(false);
    setState(State::Empty);
}

int TableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_ids.size());
}

int TableModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_styles.size());
}

QVariant TableModel::data(const QModelIndex &index, int role) const
{
    // The maximum displayed length of a cell. Tooltips and exported files contain the full text.
    constexpr int maxShown = 400;
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const int row = index.row();
    const int column = index.column();
    switch (role) {
    case Qt::DisplayRole:
        return oneLine(cellText(row, column).left(maxShown));
    case Qt::AccessibleTextRole:
        return m_spokenText ? QVariant(m_spokenText(row)) : QVariant();
    case Qt::ToolTipRole: {
        // Use markup, so that the tooltip wraps.
        if (m_spokenText)
            return QStringLiteral("<p>%1</p>").arg(m_spokenText(row).toHtmlEscaped());
        const std::optional<QString> tip = cellToolTip(row, column);
        return unhidden(tip ? *tip : cellText(row, column)).toHtmlEscaped();
    }
    case Qt::TextAlignmentRole:
        return static_cast<int>(styleOf(column).alignment);
    case Qt::FontRole:
        return styleOf(column).isMono ? QVariant(fontOf(TextRole::Mono)) : QVariant();
    case Qt::ForegroundRole: {
        const std::optional<Tone> tone = cellTone(row, column);
        return tone ? QVariant(toneColour(*tone, currentPalette())) : QVariant();
    }
    case Qt::DecorationRole:
        return decorationOf(row, column);
    case IdRole:
        return rowId(row);
    case ExactRole:
        return exactText(row, column);
    case CutRole:
        return static_cast<int>(styleOf(column).cut);
    case ToneRole:
        return static_cast<int>(cellTone(row, column).value_or(Tone::Neutral));
    default:
        return {};
    }
}

QVariant TableModel::decorationOf(int row, int column) const
{
    const QString name = cellIcon(row, column).value_or(QString());
    if (name.isEmpty())
        return {};
    return icon(name, cellTone(row, column).value_or(Tone::Muted));
}

QString TableModel::exactText(int row, int column) const
{
    const std::optional<QString> exact = cellExact(row, column);
    return exact ? *exact : cellText(row, column);
}

QVariant TableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Vertical)
        return role == Qt::DisplayRole ? QVariant(section + 1) : QVariant();
    if (section < 0 || section >= columnCount())
        return {};
    if (role == Qt::DisplayRole)
        return styleOf(section).title;
    if (role == Qt::TextAlignmentRole)
        return static_cast<int>(styleOf(section).alignment);
    return {};
}

const ColumnStyle &TableModel::styleOf(int column) const
{
    return m_styles[static_cast<std::size_t>(column)];
}

int TableModel::firstOrder() const
{
    for (int column = 0; column < columnCount(); ++column) {
        if (styleOf(column).isFirstOrder)
            return column;
    }
    return -1;
}

QString TableModel::rowId(int row) const
{
    return m_ids.at(row);
}

int TableModel::rowOf(const QString &id) const
{
    return m_idSet.contains(id) ? static_cast<int>(m_ids.indexOf(id)) : -1;
}

QString TableModel::cellSearchText(int row, int column) const
{
    const QString text = cellText(row, column);
    const std::optional<QString> exact = cellExact(row, column);
    return (exact ? text + u'\n' + *exact : text).toLower();
}

QJsonObject TableModel::rowJson(int row) const
{
    QJsonObject object;
    for (int column = 0; column < columnCount(); ++column)
        object.insert(styleOf(column).id, exactText(row, column));
    return object;
}

} // namespace sb::console

#include "moc_table_model.cpp"
