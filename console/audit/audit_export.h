// Exports all events that match a filter, page by page, without blocking the window. An incomplete
// file is never left behind.
#pragma once

#include "console/session/session.h"
#include "console/tables/row_table_model.h"
#include "console/tables/table_text.h"
#include "shared/client/backoff.h"

#include <QObject>
#include <QSaveFile>

namespace sb::console {

/// The columns of a CSV file.
[[nodiscard]] std::vector<Column<api::AuditEvent>> auditEventColumns();

class AuditExport : public QObject
{
    Q_OBJECT

public:
    /// Writes CSV, or JSON lines when `path` ends in .ndjson or .jsonl. `session` must outlive the
    /// export.
    AuditExport(Session &session, client::AuditFilter filter, const QString &path,
                QObject *parent = nullptr);

    /// Only exports events whose row the list would show when searching for `words`.
    void keepRowsWith(const QString &words) { m_words = words; }

    /// Starts the export, which ends with `finished`. Destroying the object cancels it.
    void start();

Q_SIGNALS:
    void progressed(int events);
    /// `problem` is empty on success.
    void finished(int events, const QString &problem);

private:
    void fetch(const QString &cursor);
    /// Retries the page after a pause, unless the error is permanent.
    void tryAgain(const QString &cursor, const client::ApiError &error);
    [[nodiscard]] std::vector<api::AuditEvent> matching(const client::Page<api::AuditEvent> &page);
    void write(std::vector<api::AuditEvent> events);
    void finish(const QString &problem);

    Session &m_session;
    client::AuditFilter m_filter;
    QString m_words;
    /// The events in the last row of the previous page. That row may continue on the next page.
    std::vector<api::AuditEvent> m_openRow;
    QSaveFile m_file;
    TableWriter::Format m_format;
    int m_written = 0;
    int m_tries = 0;
    crypto::SystemRandom m_random;
    client::Backoff m_backoff;
};

} // namespace sb::console
