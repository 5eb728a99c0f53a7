// The requests of the inbox as its rows tell them. A set, or similar requests, share a row.
#pragma once

#include "console/parts/row.h"
#include "console/requests/request_words.h"
#include "console/tables/row_table_model.h"

namespace sb::console {

/// The first column has the whole request. The others are for exported files.
class InboxModel final : public RowTableModel<api::AccessRequest>
{
public:
    /// `ForVotes` groups pending sets and similar requests.
    enum class Grouping { None, SetsOfChanges, ForVotes };

    InboxModel(const NameOf &projectName, QObject *parent);

    /// Lets the oldest of alike requests stand for all of them, until the rows change. Those in
    /// `apart` keep their own row. Returns the IDs of the rows that another one stands for.
    [[nodiscard]] QSet<QString> formBatches(Grouping grouping, const QSet<QUuid> &apart);

    void dropBatches() { m_batches.clear(); }

    /// Empty if the row stands only for itself.
    [[nodiscard]] RequestBatch batchAt(int row) const;
    /// Returns the row that stands for this one.
    [[nodiscard]] int firstOfBatch(int row) const;
    [[nodiscard]] ListRow rowAt(int row) const;

    /// Tells screen readers and tool tips all that the row shows.
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;

    /// Only the first column has one, so that a long list is searched quickly.
    [[nodiscard]] QString cellSearchText(int row, int column) const override;

private:
    struct Batch
    {
        /// Oldest first.
        std::vector<int> rows = {};
        int different = 0;
    };

    void groupSets(Grouping grouping, const QSet<QUuid> &apart, QSet<QString> &folded);
    void groupSimilar(const QSet<QUuid> &apart, QSet<QString> &folded);
    [[nodiscard]] ListRow describe(int row, bool isSpoken) const;

    NameOf m_projectName;
    /// By their first row.
    QHash<int, Batch> m_batches;
};

} // namespace sb::console
