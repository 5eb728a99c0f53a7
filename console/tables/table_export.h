// Exports the rows of a table in time slices, so that the window stays responsive. An incomplete
// file is never left behind.
#pragma once

#include "console/tables/table_text.h"

#include <QObject>
#include <QSaveFile>
#include <QTimer>

namespace sb::console {

class TableExport : public QObject
{
    Q_OBJECT

public:
    /// Writes the given columns as CSV, or JSON lines when `path` ends in .ndjson or .jsonl.
    /// `model` must outlive the export.
    TableExport(const TableFilterModel &model, std::vector<int> columns, const QString &path,
                QObject *parent = nullptr);

    /// `finished` is emitted later. Destroying the object cancels the export.
    void start();

Q_SIGNALS:
    /// `problem` is empty on success.
    void finished(int rows, const QString &problem);

private:
    void begin();
    void writeOn();
    void finish(const QString &problem);

    const TableFilterModel &m_model;
    TableWriter m_writer;
    QSaveFile m_file;
    QTimer m_slices;
    int m_next = 0;
};

/// Asks for the export's file name and format. `name` is the suggested name, without an extension.
void chooseExportFile(QWidget &parent, const QString &title, const QString &name,
                      const std::function<void(const QString &path)> &chosen);

} // namespace sb::console
