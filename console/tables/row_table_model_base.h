// The part of RowTableModel that does not depend on the type of the rows: what views see of a
// cell, and which rows a refresh adds, changes and removes.
#pragma once

#include "console/tables/table_model.h"

#include <optional>
#include <vector>

#include <QSet>

namespace sb::console {

class RowTableModelBase : public TableModel
{
public:
    /// Returns the number of rows that RowTableModel::collect has got, and that are not shown yet.
    [[nodiscard]] int collectedCount() const { return static_cast<int>(m_collected.size()); }

    /// Replaces the rows with the collected ones. Rows that remain keep their selection. Views are
    /// notified of differences only.
    void showCollected();
    /// Adds the collected rows as the next page.
    void appendCollected();
    void dropCollected();

    /// Updates the texts after names have changed. The rows stay the same.
    void refreshTexts();
    void clear();

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

    [[nodiscard]] QString columnId(int column) const override;
    [[nodiscard]] int columnWidth(int column) const override;
    [[nodiscard]] bool isNameColumn(int column) const override;
    [[nodiscard]] int columnRank(int column) const override;
    [[nodiscard]] bool isHiddenAtFirst(int column) const override;
    [[nodiscard]] int firstOrder() const override;
    [[nodiscard]] QString rowId(int row) const override;
    [[nodiscard]] int rowOf(const QString &id) const override;
    [[nodiscard]] QString cellSearchText(int row, int column) const override;
    [[nodiscard]] QJsonObject rowJson(int row) const override;

protected:
    /// The members of a Column that are no functions.
    struct ColumnLook
    {
        QString id = {};
        QString title = {};
        int width = 0;
        bool isName = false;
        int rank = 0;
        Qt::TextElideMode cut = Qt::ElideRight;
        bool isHidden = false;
        bool isFirstOrder = false;
        bool isMono = false;
        Qt::Alignment alignment = {};
    };

    using TableModel::TableModel;

    void addColumn(const ColumnLook &look) { m_looks.push_back(look); }

    /// Called for each collected value, in their order.
    void addCollected(const QString &id, bool isFirst);
    void rowsChanged(int first, int last);

    // What the functions of a Column return. Nothing if it has no such function.

    [[nodiscard]] virtual QString cellText(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<QString> cellToolTip(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<QString> cellExact(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<QString> cellIcon(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<Tone> cellTone(int row, int column) const = 0;

    // Changes of the values. `place` is the index of a collected value, which is moved.

    virtual void insertValue(int row, std::size_t place) = 0;
    /// Returns false if the row has an equal value already.
    virtual bool updateValue(int row, std::size_t place) = 0;
    virtual void removeValues(int row, int count) = 0;
    virtual void dropCollectedValues() = 0;

private:
    struct Collected
    {
        QString id = {};
        std::size_t place = 0;
        bool isFirst = false;
    };

    [[nodiscard]] const ColumnLook &lookOf(int column) const;
    [[nodiscard]] QString exactText(int row, int column) const;
    [[nodiscard]] QVariant decorationOf(int row, int column) const;
    /// Takes the collected rows, each once, except those that are `known`.
    [[nodiscard]] std::vector<Collected> takeCollected(QSet<QString> known);
    /// True if few rows were added or removed, and the others kept their order.
    [[nodiscard]] bool differsLittleFrom(const std::vector<Collected> &wanted) const;
    void updateInPlace(const std::vector<Collected> &wanted);
    /// The caller notifies the views.
    void insertAt(int row, const Collected &collected);
    /// The caller notifies the views.
    void removeAll();
    void removeAt(int row);

    std::vector<ColumnLook> m_looks;
    std::vector<Collected> m_collected;
    /// The ID of each row.
    QStringList m_ids;
    QSet<QString> m_idSet;
};

} // namespace sb::console
