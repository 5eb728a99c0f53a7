#include "server/platform/database/connection.h"

#include "server/platform/database/conninfo.h"
#include "server/platform/database/full_disk.h"
#include "server/platform/memory/batch_size.h"
#include "server/platform/memory/call_memory.h"

#include <algorithm>
#include <atomic>
#include <libpq-fe.h>
#include <mutex>
#include <stdexcept>
#include <string>
#include <utility>

#include <QLoggingCategory>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QScopedValueRollback>
#include <QSqlDriver>
#include <QSqlError>
#include <QSqlField>
#include <QSqlQuery>
#include <QSqlResult>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(noticeLog, "sb.storage")

/// Qt has its own lock for the list of connections, but TSan reports a race inside that lock when
/// two threads compete for it.
std::mutex connectionListMutex;

QSqlDatabase addDatabase(const QString &name)
{
    const std::scoped_lock lock(connectionListMutex);
    return QSqlDatabase::addDatabase(u"QPSQL"_s, name);
}

void removeDatabase(const QString &name)
{
    const std::scoped_lock lock(connectionListMutex);
    QSqlDatabase::removeDatabase(name);
}

/// Sends notices to our log, because libpq would print them on standard error, between the JSON log
/// lines. The details are omitted, because they may quote values.
void logNotice(void * /*context*/, const PGresult *notice)
{
    const char *text = PQresultErrorField(notice, PG_DIAG_MESSAGE_PRIMARY);
    if (qstrcmp(PQresultErrorField(notice, PG_DIAG_SEVERITY_NONLOCALIZED), "WARNING") == 0)
        qCWarning(noticeLog, "PostgreSQL: %s", text);
    else
        qCDebug(noticeLog, "PostgreSQL: %s", text);
}

/// Our statements require backslashes to be ordinary characters. SET can't repair a session,
/// because QtSql decides once at login whether to double the backslashes in values.
void requireStandardStrings(const PGconn *connection)
{
    if (qstrcmp(PQparameterStatus(connection, "standard_conforming_strings"), "off") == 0)
        throw StorageError(QString(),
                           u"standard_conforming_strings must be on. Run this in PostgreSQL: ALTER "
                           "DATABASE name SET standard_conforming_strings = on"_s);
}

/// A row's text is converted to UTF-16, copied into several objects and then written as JSON.
constexpr qint64 memoryPerResultByte = 8;

/// Returns the driver's result, which contains at most one row.
const PGresult *currentResultOf(const QSqlQuery &query)
{
    return *static_cast<const PGresult *const *>(query.result()->handle().constData());
}

/// Appends the only row of `source` to `target`.
void appendRow(PGresult *target, int index, const PGresult *source)
{
    for (int column = 0; column < PQnfields(source); ++column) {
        char *value = PQgetisnull(source, 0, column) ? nullptr : PQgetvalue(source, 0, column);
        if (PQsetvalue(target, index, column, value, PQgetlength(source, 0, column)) == 0)
            throw std::bad_alloc();
    }
}

/// Reads the rows of a query one at a time, so that they count toward the memory budget before they
/// are all in memory. We bypass QSqlQuery::value(), because it drops the microseconds of a
/// timestamp and a leading U+FEFF in a string.
std::vector<Row> rowsOf(QSqlQuery &query)
{
    std::vector<Row> rows;
    std::shared_ptr<PGresult> copy;
    qint64 bytes = 0;
    for (int index = 0; query.next(); ++index) {
        const PGresult *current = currentResultOf(query);
        if (!copy)
            copy.reset(PQcopyResult(current, PG_COPYRES_ATTRS), PQclear);
        if (!copy)
            throw std::bad_alloc();
        appendRow(copy.get(), index, current);
        bytes += rows.emplace_back(copy, index).size();
        memory::BatchLimit::check(index + 1, bytes);
        memory::CallMemory::require(bytes * memoryPerResultByte);
    }
    return rows;
}

/// Replaces the statement's placeholders with `$1`, `$2`, … and appends their names to
/// `parameters`. QtSql would turn each occurrence of a name into a separate parameter, and bind a
/// misspelled name as NULL.
QString numbered(const QString &sql, QStringList &parameters)
{
    static const QRegularExpression token(uR"('[^']*'|--.*|::|(\?|:([a-z_]+)))"_s);
    QString text;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : token.globalMatch(sql)) {
        if (!match.hasCaptured(1))
            continue;
        const QString name = match.captured(2);
        if (name.isEmpty() || !parameters.contains(name))
            parameters.append(name);
        const qsizetype number = name.isEmpty() ? parameters.size() : parameters.indexOf(name) + 1;
        text += sql.sliced(copied, match.capturedStart() - copied) + u'$' + QString::number(number);
        copied = match.capturedEnd();
    }
    return text + sql.sliced(copied);
}

/// Returns the values in the order of the parameters.
std::vector<const SqlValue *> inOrder(const QStringList &parameters,
                                      std::span<const SqlValue> values)
{
    if (parameters.size() != std::ssize(values))
        throw std::logic_error("a statement has another number of parameters than of values");
    std::vector<const SqlValue *> ordered;
    auto unnamed = values.begin();
    for (const QString &name : parameters) {
        const auto found =
            std::find_if(name.isEmpty() ? unnamed : values.begin(), values.end(),
                         [&](const SqlValue &value) { return value.name() == name; });
        if (found == values.end())
            throw std::logic_error("no value for the parameter :" + name.toStdString());
        if (name.isEmpty())
            unnamed = found + 1;
        ordered.push_back(&*found);
    }
    return ordered;
}

/// Returns the arguments for EXECUTE. The driver escapes each value, exactly as it does for
/// QSqlQuery::bindValue(), which can only run one statement per round trip.
QString argumentsOf(const QSqlDriver &driver, std::span<const SqlValue *const> values)
{
    QString arguments;
    QSqlField field;
    for (const SqlValue *value : values) {
        const QVariant &bound = value->variant();
        // U+0000 would truncate the statement.
        if (bound.typeId() == QMetaType::QString && bound.toString().contains(QChar::Null))
            throw StorageError(u"22021"_s, u"U+0000 in a bound text"_s);
        field.setMetaType(bound.metaType());
        field.setValue(bound);
        arguments += arguments.isEmpty() ? u'(' : u',';
        arguments += driver.formatValue(field);
    }
    if (!arguments.isEmpty())
        arguments += u')';
    return arguments;
}

/// Returns a name that no other connection or server uses. If a pooler shares sessions, a statement
/// then fails, instead of running another client's statement of the same name.
QString newStatementName()
{
    static std::atomic<quint64> next = QRandomGenerator::system()->generate64();
    return u"sb_"_s + QString::number(next++, 16);
}

StorageError connectionLost()
{
    return {QString(), u"the connection was lost"_s};
}

} // namespace

Connection::Connection(const DatabaseOptions &options, QString name,
                       std::shared_ptr<ConnectionCounters> counters, ConnectionWatch *watch)
    : m_options(options), m_name(std::move(name)), m_counters(std::move(counters)), m_watch(watch)
{}

Connection::~Connection()
{
    close();
}

/// Returns the driver's PGconn. The driver keeps ownership of it.
pg_conn *Connection::handle() const
{
    return *static_cast<PGconn *const *>(m_database.driver()->handle().constData());
}

int Connection::socket() const
{
    return PQsocket(handle());
}

bool Connection::takeForeignNotifications()
{
    PGconn *connection = handle();
    if (PQconsumeInput(connection) == 0)
        throw StorageError(QString(), QString::fromUtf8(PQerrorMessage(connection)));
    bool isForeign = false;
    while (PGnotify *notification = PQnotifies(connection)) {
        isForeign = isForeign || notification->be_pid != PQbackendPID(connection);
        PQfreemem(notification);
    }
    return isForeign;
}

void Connection::close()
{
    if (!m_database.isValid())
        return;
    --m_counters->open;
    drop();
}

void Connection::drop()
{
    m_database = QSqlDatabase();
    removeDatabase(m_name);
    m_prepared.clear();
    m_isBeginQueued = false;
    discardQueue();
}

QByteArray Connection::passwordVerifier(const QString &role,
                                        const core::SecretBytes &password) const
{
    const std::string text(password.view());
    char *made =
        PQencryptPasswordConn(handle(), text.c_str(), role.toUtf8().constData(), "scram-sha-256");
    if (!made)
        throw StorageError(QString(), QString::fromUtf8(PQerrorMessage(handle())));
    QByteArray verifier(made);
    PQfreemem(made);
    return verifier;
}

bool Connection::isLost() const
{
    return !m_database.isOpen();
}

int Connection::askForBackend()
{
    ensureOpen();
    QSqlQuery query(m_database);
    if (!query.exec(u"SELECT pg_backend_pid()"_s) || !query.next())
        throw errorOf(query.lastError());
    return query.value(0).toInt();
}

int Connection::announcedBackend() const
{
    return PQbackendPID(handle());
}

void Connection::ensureOpen()
{
    // Reconnecting would call the watch from within itself.
    if (m_isWithWatch) {
        if (isLost())
            throw connectionLost();
        return;
    }
    const auto age = std::chrono::steady_clock::now() - m_openedAt;
    // Limit the number of prepared statements, because each combination of a list's filters adds
    // another one.
    constexpr std::size_t maxPrepared = 1000;
    if (!isLost() && !m_isReadOnly && age < m_options.connectionLifetime &&
        m_prepared.size() < maxPrepared)
        return;
    close();
    open();
    if (m_watch)
        showToWatch();
}

void Connection::showToWatch()
{
    const QScopedValueRollback isWithWatch(m_isWithWatch, true);
    // The first statement of an enclosing transaction may have caused the reconnect. The watch's
    // transactions aren't part of it.
    const QScopedValueRollback<EnclosingTransaction *> enclosing(m_enclosing, nullptr);
    try {
        m_watch->opened();
    } catch (...) {
        close();
        throw;
    }
}

void Connection::open()
{
    m_database = addDatabase(m_name);
    try {
        applyConninfo(m_options, m_database);
        if (!m_database.open()) {
            const QString fault = m_database.lastError().databaseText();
            throw StorageError(
                QString(),
                connectErrorOf(m_options.url, fault.isEmpty() ? u"no reason given"_s : fault));
        }
        PQsetNoticeReceiver(handle(), logNotice, nullptr);
        requireStandardStrings(handle());
        m_openedAt = std::chrono::steady_clock::now();
        m_isReadOnly = false;
        // If these settings fail, drop the connection, because it must not be used without its
        // limits.
        if (const QByteArray settings = sessionStatements(m_options); !settings.isEmpty())
            run(QString::fromUtf8(settings));
    } catch (const StorageError &) {
        ++m_counters->failed;
        drop();
        throw;
    }
    ++m_counters->open;
    ++m_counters->opened;
}

StorageError Connection::errorOf(const QSqlError &error)
{
    const QString state = error.nativeErrorCode();
    m_isReadOnly = m_isReadOnly || state == "25006"_L1;
    if (state == "53100"_L1)
        ++fullDiskRefusals;
    // Keep only the first line, because the others may quote values. Strip the `ERROR:  ` prefix,
    // which is in the server's language.
    const QString line = error.databaseText().section(u'\n', 0, 0);
    const QString text = line.section(u":  "_s, 1);
    // A prepared statement is missing or belongs to another client, which points to a pooler that
    // shares sessions.
    if (state == "26000"_L1 || state == "42P05"_L1)
        return {state, text + u". "_s + sharedSessionFault};
    if (!text.isEmpty())
        return {state, text};
    return {state, line.isEmpty() ? connectionLost().text() : line};
}

void Connection::run(const QString &statements)
{
    flush();
    ++m_counters->roundTrips;
    QSqlQuery query(m_database);
    bool isRun = query.exec(statements);
    // Each statement has a result of its own.
    while (isRun && query.nextResult())
        continue;
    if (!isRun || query.lastError().isValid())
        throw errorOf(query.lastError());
}

Connection::Prepared &Connection::entryFor(const QString &sql)
{
    if (const auto known = m_prepared.find(sql); known != m_prepared.end())
        return known->second;
    Prepared entry;
    (void)numbered(sql, entry.parameters);
    return m_prepared.emplace(sql, std::move(entry)).first->second;
}

/// PREPARE travels alone, because PostgreSQL keeps the whole message as the statement's text.
void Connection::prepare(const QString &sql, Prepared &entry)
{
    const QString name = newStatementName();
    QStringList parameters;
    exchange(u"PREPARE "_s + name + u" AS "_s + numbered(sql, parameters), 1);
    entry.name = name;
}

void Connection::enqueue(const QString &sql, std::span<const SqlValue> values)
{
    if (!m_database.isValid())
        throw connectionLost();
    QString arguments =
        argumentsOf(*m_database.driver(), inOrder(entryFor(sql).parameters, values));
    m_queuedSize += arguments.size();
    m_queue.push_back({.sql = sql, .arguments = std::move(arguments)});
    ++m_counters->statements;
}

QueryResult Connection::run(const QString &sql, std::span<const SqlValue> values)
{
    enqueue(sql, values);
    return flush();
}

void Connection::send(const QString &statement)
{
    m_queue.push_back({.sql = statement});
}

void Connection::send(const QString &sql, std::span<const SqlValue> values)
{
    // Queued values don't count toward a call's memory budget.
    constexpr qsizetype maxQueuedSize = 64 * 1024;
    enqueue(sql, values);
    if (m_queuedSize > maxQueuedSize)
        flush();
}

void Connection::discardQueue()
{
    m_queue.resize(m_isBeginQueued ? 1 : 0);
    m_queuedSize = 0;
}

QueryResult Connection::flush()
{
    if (m_queue.empty())
        return {};
    const std::vector<Queued> statements = std::exchange(m_queue, {});
    const bool begins = std::exchange(m_isBeginQueued, false);
    m_queuedSize = 0;
    for (bool isRetry = false;; isRetry = true) {
        m_hasSucceeded = false;
        try {
            return runInOrder(statements);
        } catch (const StorageError &error) {
            if (!begins || m_hasSucceeded)
                throw;
            // BEGIN failed, so any later statement on this connection would commit by itself.
            const bool wasDisconnected = isDisconnect(error);
            close();
            if (isRetry || !wasDisconnected)
                throw;
        }
        // Repeating the statements is safe, because BEGIN never travels with COMMIT.
        ensureOpen();
    }
}

/// Preparing happens only once per connection, so the round trips that it adds don't count for the
/// call that triggers it.
QueryResult Connection::runInOrder(std::span<const Queued> statements)
{
    ++m_counters->roundTrips;
    QString text;
    int count = 0;
    for (const Queued &statement : statements) {
        Prepared *entry = statement.arguments ? &entryFor(statement.sql) : nullptr;
        if (entry && entry->name.isEmpty()) {
            // PREPARE locks the statement's tables, so it must not overtake earlier statements.
            if (count > 0)
                exchange(std::exchange(text, {}), std::exchange(count, 0));
            prepare(statement.sql, *entry);
        }
        if (count++ > 0)
            text += u';';
        if (entry)
            text.append("EXECUTE "_L1).append(entry->name).append(*statement.arguments);
        else
            text += statement.sql;
    }
    return exchange(text, count);
}

/// Sends `text`, which consists of that many statements, and returns the result of the last one.
QueryResult Connection::exchange(const QString &text, int statements)
{
    if (isLost())
        throw connectionLost();
    QSqlQuery query(m_database);
    // Makes the driver use libpq's single-row mode. See rowsOf().
    query.setForwardOnly(true);
    // After an error, the driver stops reading, so libpq wouldn't notice a closed connection.
    const auto readRest = qScopeGuard([&] {
        while (PGresult *rest = PQgetResult(handle()))
            PQclear(rest);
    });
    bool isRun = query.exec(text);
    m_hasSucceeded = m_hasSucceeded || isRun;
    for (int result = 1; isRun && result < statements; ++result)
        isRun = query.nextResult();
    if (!isRun)
        throw errorOf(query.lastError());
    std::vector<Row> rows = rowsOf(query);
    // A statement can still fail after its first rows.
    if (query.lastError().isValid())
        throw errorOf(query.lastError());
    return {.rows = std::move(rows), .changed = query.numRowsAffected()};
}

/// After a crash, libpq reads the server's last message first and still reports the connection as
/// good, so we recognize that case by the missing SQLSTATE.
bool Connection::isDisconnect(const StorageError &error) const
{
    return isLost() || error.sqlState().isEmpty();
}

void Connection::begin(const QString &statement)
{
    flush();
    ensureOpen();
    send(statement);
    m_isBeginQueued = true;
}

QueryResult Connection::runAlone(const QString &sql, std::span<const SqlValue> values)
{
    // If a transaction is open after all, its statements must not be lost in a reconnect.
    flush();
    ensureOpen();
    try {
        return run(sql, values);
    } catch (const StorageError &error) {
        if (!isDisconnect(error))
            throw;
    }
    // PostgreSQL has restarted or crashed since the last use.
    close();
    ensureOpen();
    return run(sql, values);
}

void Connection::commit(const QUuid &lastAuditEvent)
{
    if (m_isBeginQueued && m_queue.size() == 1) {
        rollBack();
        return;
    }
    // If the connection turned out to be lost, we couldn't tell whether the commit had happened.
    if (m_isBeginQueued)
        flush();
    // PostgreSQL would turn the commit into a rollback without reporting an error.
    if (!isLost() && PQtransactionStatus(handle()) == PQTRANS_INERROR)
        throw StorageError(u"25P02"_s, u"the transaction was aborted"_s);
    send(u"COMMIT"_s);
    flush();
    if (m_watch && !lastAuditEvent.isNull())
        m_watch->committed(lastAuditEvent);
}

void Connection::rollBack()
{
    m_isBeginQueued = false;
    discardQueue();
    if (!isLost() && PQtransactionStatus(handle()) != PQTRANS_IDLE)
        run(u"ROLLBACK"_s);
}

} // namespace sb::storage
