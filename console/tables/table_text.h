// Table rows as text for the clipboard and for files.
#pragma once

#include "console/tables/table_filter_model.h"

#include <vector>

#include <QByteArray>

namespace sb::console {

/// Returns the given columns of a filter model's row, separated by tabs.
[[nodiscard]] QString rowAsText(const TableFilterModel &model, int row,
                                const std::vector<int> &columns);
/// Returns the row as indented JSON.
[[nodiscard]] QString rowAsJson(const TableFilterModel &model, int row);

/// Writes the content of an exported file row by row, so that a long table can be written in parts.
class TableWriter
{
public:
    enum class Format {
        /// RFC 4180 with CRLF, a byte order mark and a header row. An apostrophe precedes cells
        /// that a spreadsheet would run as a formula.
        Csv,
        /// One compact JSON object per line, as the server sent it.
        Ndjson,
    };

    /// Returns the format for the file name extension.
    [[nodiscard]] static Format formatOf(const QString &path);

    /// `columns` applies to CSV only.
    TableWriter(const TableFilterModel &model, Format format, std::vector<int> columns);

    /// Returns the header row, or nothing for formats without one.
    [[nodiscard]] QByteArray heading() const;
    /// Returns at most `count` rows from `first`, in display order.
    [[nodiscard]] QByteArray rows(int first, int count) const;

private:
    const TableFilterModel &m_model;
    Format m_format;
    std::vector<int> m_columns;
};

} // namespace sb::console
