#include "console/tables/table_model.h"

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
    QString text = spokenTextOf(row).value_or(QString()).toLower() + u'\n';
    for (int column = 0; column < columnCount(); ++column)
        text += cellSearchText(row, column) + QLatin1Char('\n');
    return text;
}

std::optional<QString> TableModel::spokenTextOf(int row) const
{
    return m_spokenText ? std::optional(m_spokenText(row)) : std::nullopt;
}

int TableModel::rowOf(const QString &id) const
{
    for (int row = 0; row < rowCount(); ++row) {
        if (rowId(row) == id)
            return row;
    }
    return -1;
}

void TableModel::setState(State state, const QString &problem)
{
    if (m_state == state && m_problem == problem)
        return;
    m_state = state;
    m_problem = problem;
    Q_EMIT stateChanged();
}

} // namespace sb::console

#include "moc_table_model.cpp"
