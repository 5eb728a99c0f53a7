// The inbox's requests, and how they appear as rows. A set or a group of similar requests shares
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
    InboxModel(const NameOf &projectName, QObject *parent);

    /// Folds each group of similar requests into the row of the group's oldest request. The
    /// grouping lasts until the rows change. Requests in `apart` keep their own row. Returns the
    /// IDs of the rows that were folded away.
    [[nodiscard]] QSet<QString> formBatches(const QSet<QUuid> &apart);

    void dropBatches() { m_batches.clear(); }

    /// Whether the server was asked for one entry per set.
    void setFoldsSets(bool foldsSets) { m_foldsSets = foldsSets; }

    /// True if the row stands for a whole set. Its request is then one of the members, but has the
    /// summary of the set.
    [[nodiscard]] bool isSet(int row) const { return m_foldsSets && at(row).set; }

    [[nodiscard]] bool hasSets() const;
    /// Returns the row of the request or of its set, or -1.
    [[nodiscard]] int rowFor(const api::AccessRequest &request) const;
    /// Returns the similar requests that this row represents, or the entry of its set. Empty for an
    /// ordinary row.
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
    };

    [[nodiscard]] ListRow describe(int row, bool isSpoken) const;

    NameOf m_projectName;
    /// Keyed by each batch's first row.
    QHash<int, Batch> m_batches;
    bool m_foldsSets = false;
};

} // namespace sb::console
