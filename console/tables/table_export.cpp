#include "console/tables/table_export.h"

#include "console/style/tr.h"

#include <QDeadlineTimer>
#include <QFileDialog>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds slice(8);
constexpr int rowsPerWrite = 32;

} // namespace

TableExport::TableExport(const TableFilterModel &model, std::vector<int> columns,
                         const QString &path, QObject *parent)
    : QObject(parent), m_model(model),
      m_writer(model, TableWriter::formatOf(path), std::move(columns)), m_file(path)
{
    m_slices.setInterval(0);
    connect(&m_slices, &QTimer::timeout, this, &TableExport::writeOn);
}

void TableExport::start()
{
    if (!m_file.open(QIODevice::WriteOnly))
        return finish(m_file.errorString());
    // Starts over when the rows change, so that the file never mixes two lists.
    connect(&m_model, &TableFilterModel::rowsChanged, this, &TableExport::begin);
    begin();
    m_slices.start();
}

void TableExport::begin()
{
    m_next = 0;
    if (!m_file.seek(0) || !m_file.resize(0))
        return finish(m_file.errorString());
    m_file.write(m_writer.heading());
}

void TableExport::writeOn()
{
    const QDeadlineTimer deadline(slice);
    while (m_next < m_model.rowCount() && !deadline.hasExpired()) {
        m_file.write(m_writer.rows(m_next, rowsPerWrite));
        m_next = std::min(m_next + rowsPerWrite, m_model.rowCount());
    }
    // commit() also reports earlier write errors.
    if (m_next >= m_model.rowCount())
        finish(m_file.commit() ? QString() : m_file.errorString());
}

void TableExport::finish(const QString &problem)
{
    m_slices.stop();
    m_model.disconnect(this);
    Q_EMIT finished(m_next, problem);
}

void chooseExportFile(QWidget &parent, const QString &title, const QString &name,
                      const std::function<void(const QString &path)> &chosen)
{
    auto *dialog = new QFileDialog(&parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters({tr("Comma-separated values (*.csv)"), tr("JSON lines (*.ndjson)")});
    dialog->setDefaultSuffix(u"csv"_s);
    dialog->selectFile(name + u".csv"_s);
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(filter.contains("ndjson"_L1) ? u"ndjson"_s : u"csv"_s);
    });
    QObject::connect(dialog, &QFileDialog::fileSelected, &parent, chosen);
    dialog->open();
}

} // namespace sb::console

#include "moc_table_export.cpp"
