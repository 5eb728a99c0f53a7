// The inbox's requests, and how they appear as rows. A set or a batch of similar requests shares
// one row.
#pragma once

#include "console/parts/row.h"
#include "console/requests/text/request_words.h"
#include "console/tables/row_table_model.h"

namespace sb::console {

/// The first column contains all the text about a request. The other columns are hidden, and only
/// used for exports.
class InboxModel final : public RowTableModel<api::AccessRequest>
{
public:
    /// Which requests share a row. `ForVotes` groups the pending members of a set, and also similar
    /// requests.
    enum class Grouping { None, SetsOfChanges, ForVotes };

    InboxModel(const NameOf &projectName, QObject *parent);

    /// Folds each group of similar requests into the row of the group's oldest request. The
    /// grouping lasts until the rows change. Requests in `apart` keep their own row. Returns the
    /// IDs of the rows that were folded away.
    [[nodiscard]] QSet<QString> formBatches(Grouping grouping, const QSet<QUuid> &apart);

    void dropBatches() { m_batches.clear(); }

    /// Returns the batch that this row represents, which is empty for an ordinary row.
    [[nodiscard]] RequestBatch batchAt(int row) const;
    /// Returns the row that represents this row's batch, or `row` itself if it isn't in one.
    [[nodiscard]] int firstOfBatch(int row) const;
    [[nodiscard]] ListRow rowAt(int row) const;

    /// Provides the row's full content to screen readers and tooltips.
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;

    /// Only the first column is searchable, which keeps searching a long list fast.
    [[nodiscard]] QString cellSearchText(int row, int column) const override;

private:
    struct Batch
    {
        /// Oldest first.
        std::vector<int> rows = {};
        int different = 0;
        /// For a set: the members that currently have their own row.
        std::vector<int> apart = {};
    };

    void groupSets(Grouping grouping, const QSet<QUuid> &apart, QSet<QString> &folded);
    void groupSimilar(const QSet<QUuid> &apart, QSet<QString> &folded);
    [[nodiscard]] ListRow describe(int row, bool isSpoken) const;

    NameOf m_projectName;
    /// Keyed by each batch's first row.
    QHash<int, Batch> m_batches;
};

} // namespace sb::console
