// Base of all table models. Columns are data and rows are values. The state distinguishes loading,
// empty and failed. Rows can be exported as text and JSON.
#pragma once

#include "console/style/colours.h"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <QAbstractTableModel>
#include <QJsonObject>
#include <QString>

namespace sb::console {

/// Column over rows of one type. Only `id`, `title` and `text` are required. `{}` instead of `= {}`
/// avoids a crash of g++ 12 in templates.
template <typename Row> struct Column
{
    /// Stable: saved layouts and exported files refer to it.
    QString id = {};
    QString title = {};
    std::function<QString(const Row &)> text{};
    /// Width in a table without spare width. Columns whose texts are cut get more if there is room.
    int width = 140;
    /// Names the row. This column gets spare width first, and is never left out.
    bool isName = false;
    /// A narrow table leaves out the columns with the highest rank first, and the last ones of a
    /// rank. So the order of the columns can stay, which saved layouts need.
    int rank = 0;
    /// Where a long text is cut. A path keeps its telling end with Qt::ElideLeft.
    Qt::TextElideMode cut = Qt::ElideRight;
    /// Hidden until the user shows the column.
    bool isHidden = false;
    /// Orders the rows until the user sorts them. Default: the server's order.
    bool isFirstOrder = false;
    bool isMono = false;
    Qt::Alignment alignment = Qt::AlignLeft | Qt::AlignVCenter;
    /// Order of two rows. Default: order of their texts.
    std::function<bool(const Row &, const Row &)> less{};
    /// Default: the text.
    std::function<QString(const Row &)> toolTip{};
    /// Text for files and search, where `text` is shortened.
    std::function<QString(const Row &)> exact{};
    std::function<Tone(const Row &)> tone{};
    std::function<QString(const Row &)> icon{};
};

/// Returns a function that always returns `value`.
template <typename Value> auto always(const Value &value)
{
    return [value](const auto &) { return value; };
}

class TableModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum class State { Empty, Loading, Ready, Failed };

    enum Role {
        /// Id of the row as text.
        IdRole = Qt::UserRole + 1,
        /// Text of the cell in exported files.
        ExactRole,
        /// Qt::TextElideMode of the column.
        CutRole,
        /// Tone of the cell.
        ToneRole,
    };

    using QAbstractTableModel::QAbstractTableModel;

    [[nodiscard]] State state() const { return m_state; }

    /// Returns the displayable error of the last load.
    [[nodiscard]] const QString &problem() const { return m_problem; }

    /// True when the server has more pages.
    [[nodiscard]] bool hasMore() const { return m_hasMore; }

    void setHasMore(bool more);
    /// Existing rows stay during loading.
    void beginLoading();
    /// Marks the load as failed. Existing rows stay.
    void fail(const QString &problem);

    [[nodiscard]] virtual QString columnId(int column) const = 0;
    [[nodiscard]] virtual int columnWidth(int column) const = 0;
    /// True for a column that names the row.
    [[nodiscard]] virtual bool isNameColumn(int column) const = 0;
    /// Returns how soon a narrow table leaves out the column: the highest rank first.
    [[nodiscard]] virtual int columnRank(int column) const = 0;
    [[nodiscard]] virtual bool isHiddenAtFirst(int column) const = 0;
    /// Returns the column that orders the rows at first, or -1 for the server's order.
    [[nodiscard]] virtual int firstOrder() const = 0;
    /// True when the column has its own order instead of the order of its texts.
    [[nodiscard]] virtual bool hasOrder(int column) const = 0;
    /// Compares two rows in a column that has its own order.
    [[nodiscard]] virtual bool isLess(int column, int left, int right) const = 0;
    [[nodiscard]] virtual QString rowId(int row) const = 0;
    /// Returns the searchable text of a cell in lower case: the shown text and the exported text.
    [[nodiscard]] virtual QString cellSearchText(int row, int column) const = 0;

    /// For a list of rows: `text` returns all that a row shows. Screen readers, tool tips and the
    /// search use it.
    void setSpokenText(std::function<QString(int row)> text) { m_spokenText = std::move(text); }

    /// Returns the searchable text of all cells.
    [[nodiscard]] QString searchText(int row) const;
    /// Returns the row as the server sent it, or its columns if that is not available.
    [[nodiscard]] virtual QJsonObject rowJson(int row) const = 0;
    /// Returns -1 when there is no such row.
    [[nodiscard]] virtual int rowOf(const QString &id) const;

Q_SIGNALS:
    /// The state, the error text or hasMore has changed.
    void stateChanged();

protected:
    void setState(State state, const QString &problem = {});

    /// Nothing without `setSpokenText`.
    [[nodiscard]] std::optional<QString> spokenTextOf(int row) const;

private:
    std::function<QString(int row)> m_spokenText;
    State m_state = State::Empty;
    QString m_problem;
    bool m_hasMore = false;
};

} // namespace sb::console
