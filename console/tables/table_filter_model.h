// Sorts and filters a TableModel by words in the whole row and in single columns.
#pragma once

#include "console/tables/table_model.h"

#include <map>
#include <optional>

#include <QCollator>
#include <QSet>
#include <QSortFilterProxyModel>
#include <QTimer>

namespace sb::console {

class TableFilterModel : public QSortFilterProxyModel
{
    Q_OBJECT

public:
    /// `source` must outlive the model.
    explicit TableFilterModel(TableModel &source, QObject *parent = nullptr);

    /// Shows rows that contain every word of the text, ignoring case. Empty shows all.
    void setQuickFilter(const QString &text);
    /// Shows rows whose cell in that column contains the text. Empty shows all.
    void setColumnFilter(int column, const QString &text);
    void clearColumnFilters();
    /// Hides the rows with these IDs, which are represented by other rows. This only applies while
    /// no filter is active.
    void setFolded(const QSet<QString> &ids);

    /// True if this source row passes the filters, even if it's folded.
    [[nodiscard]] bool matches(int row) const;

    [[nodiscard]] QString columnFilter(int column) const;

    [[nodiscard]] const std::map<int, QString> &columnFilters() const { return m_columnFilters; }

    [[nodiscard]] bool isFiltering() const;

    [[nodiscard]] TableModel &table() const { return m_table; }

    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    /// The filter text or a column filter has changed.
    void filtersChanged();
    /// The shown rows or their order have changed.
    void rowsChanged();

protected:
    [[nodiscard]] bool filterAcceptsRow(int row, const QModelIndex &parent) const override;
    [[nodiscard]] bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    void prepareTexts();
    [[nodiscard]] const QString &textOf(int row) const;
    [[nodiscard]] const QCollatorSortKey &keyOf(const QModelIndex &cell) const;

    TableModel &m_table;
    QStringList m_words;
    std::map<int, QString> m_columnFilters;
    QSet<QString> m_folded;
    QCollator m_collator;
    QTimer m_whenIdle;
    /// Each row's search text, computed on first use or while idle.
    mutable std::vector<std::optional<QString>> m_texts;
    /// The sort keys of the sorted column, computed on first use.
    mutable std::vector<std::optional<QCollatorSortKey>> m_keys;
    mutable int m_keyColumn = -1;
};

} // namespace sb::console
