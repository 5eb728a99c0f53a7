#include "console/audit/audit_export.h"

#include "console/session/error_text.h"
#include "console/style/tr.h"
#include "shared/core/timestamp_text.h"

#include <numeric>

#include <QJsonDocument>
#include <QTimer>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Largest page that the server returns.
constexpr int eventsPerCall = 1000;
/// Enough retries to outlast a server restart.
constexpr int maxTries = 8;
constexpr client::BackoffLimits pauses{.first = std::chrono::seconds(1),
                                       .max = std::chrono::seconds(30)};

} // namespace

std::vector<Column<api::AuditEvent>> auditEventColumns()
{
    using Event = api::AuditEvent;
    return {{u"occurred_at"_s, tr("When"),
             [](const Event &row) { return QString::fromLatin1(core::toTextTn(row.occurredAt)); }},
            {u"status"_s, tr("Outcome"), [](const Event &row) { return row.status.text(); }},
            {.id = u"action"_s, .title = tr("Action"), .text = &Event::action, .isName = true},
            {u"actor_display"_s, tr("Who"),
             [](const Event &row) {
                 return row.actorDisplay.isEmpty() ? row.actor : row.actorDisplay;
             }},
            {u"resource"_s, tr("What"), &Event::resource},
            {u"metadata"_s, tr("More"),
             [](const Event &row) {
                 return QString::fromUtf8(
                     QJsonDocument(row.metadata).toJson(QJsonDocument::Compact));
             }},
            {u"actor"_s, tr("Actor"), &Event::actor},
            {u"correlation_id"_s, tr("Correlation ID"),
             [](const Event &row) { return core::toText(row.correlationId); }},
            {u"id"_s, tr("ID"), [](const Event &row) { return core::toText(row.id); }}};
}

AuditExport::AuditExport(Session &session, client::AuditFilter filter, const QString &path,
                         QObject *parent)
    : QObject(parent), m_session(session), m_filter(std::move(filter)), m_file(path),
      m_format(TableWriter::formatOf(path)), m_backoff(m_random, pauses)
{}

void AuditExport::start()
{
    if (!m_file.open(QIODevice::WriteOnly))
        return finish(m_file.errorString());
    fetch({});
}

void AuditExport::fetch(const QString &cursor)
{
    using Events = client::Page<api::AuditEvent>;
    m_session.audit().list(m_filter, {.limit = eventsPerCall, .cursor = cursor}, this,
                           [this, cursor](client::ApiResult<Events> answer) {
                               if (!answer)
                                   return tryAgain(cursor, answer.error());
                               m_tries = 0;
                               m_backoff.reset();
                               write(std::move(answer->items));
                               Q_EMIT progressed(m_written);
                               if (answer->nextCursor.isEmpty())
                                   finish({});
                               else
                                   fetch(answer->nextCursor);
                           });
}

void AuditExport::tryAgain(const QString &cursor, const client::ApiError &error)
{
    if (!error.isTransient() || ++m_tries == maxTries)
        return finish(problemText(error));
    QTimer::singleShot(m_backoff.next(error.error.retryAfterSeconds), this,
                       [this, cursor] { fetch(cursor); });
}

void AuditExport::write(std::vector<api::AuditEvent> events)
{
    // The words depend on the reader and on today's names, so they are no part of the record.
    for (api::AuditEvent &event : events) {
        for (const auto member : {"text"_L1, "names"_L1, "note"_L1, "facts"_L1})
            event.source.remove(member);
    }
    RowTableModel<api::AuditEvent> table(auditEventColumns());
    const TableFilterModel rows(table);
    std::vector<int> columns(static_cast<std::size_t>(table.columnCount()));
    std::iota(columns.begin(), columns.end(), 0);
    const int count = static_cast<int>(events.size());
    table.setRows(std::move(events));
    const TableWriter writer(rows, m_format, std::move(columns));
    // The first part starts with the header row.
    m_file.write(m_written == 0 ? writer.heading() + writer.rows(0, count) : writer.rows(0, count));
    m_written += count;
}

void AuditExport::finish(const QString &problem)
{
    QString told = problem;
    if (!told.isEmpty())
        m_file.cancelWriting();
    else if (!m_file.commit())
        told = m_file.errorString();
    Q_EMIT finished(m_written, told);
}

} // namespace sb::console

#include "moc_audit_export.cpp"
