#include "console/audit/audit_export.h"

#include "console/audit/audit_content.h"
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
            {u"id"_s, tr("ID"), [](const Event &row) { return core::toText(row.id); }},
            {u"text"_s, tr("Event"), &Event::text}};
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
                           [this, cursor](const client::ApiResult<Events> &response) {
                               if (!response)
                                   return tryAgain(cursor, response.error());
                               m_tries = 0;
                               m_backoff.reset();
                               write(matching(*response));
                               Q_EMIT progressed(m_written);
                               if (response->nextCursor.isEmpty())
                                   finish({});
                               else
                                   fetch(response->nextCursor);
                           });
}

void AuditExport::tryAgain(const QString &cursor, const client::ApiError &error)
{
    if (!error.isTransient() || ++m_tries == maxTries)
        return finish(problemText(error));
    QTimer::singleShot(m_backoff.next(error.error.retryAfterSeconds), this,
                       [this, cursor] { fetch(cursor); });
}

std::vector<api::AuditEvent> AuditExport::matching(const client::Page<api::AuditEvent> &page)
{
    if (m_words.isEmpty())
        return page.items;
    m_openRow.append_range(page.items);
    std::vector<AuditRow> rows = foldEvents(std::exchange(m_openRow, {}));
    if (!page.nextCursor.isEmpty() && !rows.empty()) {
        m_openRow = std::move(rows.back().events);
        rows.pop_back();
    }
    RowTableModel<AuditRow> table(auditRowColumns());
    table.setSpokenText([&table](int row) { return spokenText(auditListRow(table.at(row))); });
    TableFilterModel list(table);
    list.setQuickFilter(m_words);
    table.setRows(std::move(rows));
    std::vector<api::AuditEvent> events;
    for (int row = 0; row < table.rowCount(); ++row) {
        if (list.matches(row))
            events.append_range(table.at(row).events);
    }
    return events;
}

void AuditExport::write(std::vector<api::AuditEvent> events)
{
    // Leave the readable text out of the JSON, because it depends on the viewer and on current
    // names.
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
    if (m_file.pos() == 0)
        m_file.write(writer.heading());
    m_file.write(writer.rows(0, count));
    m_written += count;
}

void AuditExport::finish(const QString &problem)
{
    QString errorText = problem;
    if (!errorText.isEmpty())
        m_file.cancelWriting();
    else if (!m_file.commit())
        errorText = m_file.errorString();
    Q_EMIT finished(m_written, errorText);
}

} // namespace sb::console

#include "moc_audit_export.cpp"
