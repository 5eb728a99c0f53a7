#include "server/platform/database/transaction.h"

#include "server/platform/common/caller.h"
#include "server/platform/database/connection.h"
#include "server/platform/database/full_disk.h"

#include <stdexcept>

#include <QLoggingCategory>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(storageLog, "sb.storage")

} // namespace

Transaction::Transaction(Connection &connection, Access access)
    : m_connection(connection), m_access(access), m_isJoined(connection.isEnclosed())
{
    if (m_isJoined) {
        if (m_access == Access::ReadWrite)
            m_connection.enclosing()->beginPart();
        return;
    }
    // Set the isolation level explicitly, because writers take a lock and then read. With a
    // stricter cluster default, a writer would see the state from before it waited for the lock.
    if (m_access == Access::ReadWrite)
        m_connection.begin(u"BEGIN ISOLATION LEVEL READ COMMITTED"_s);
    else if (m_access == Access::ReadOnly)
        m_connection.begin(u"BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"_s);
    ++m_connection.counters().busy;
}

Transaction::~Transaction()
{
    if (!m_isJoined)
        --m_connection.counters().busy;
    const bool leavesNothing =
        m_access == Access::OneSelect || (m_isJoined && m_access == Access::ReadOnly);
    if (!m_isOpen || leavesNothing || m_connection.isLost())
        return;
    try {
        if (m_isJoined)
            m_connection.enclosing()->undoPart();
        else
            m_connection.run(u"ROLLBACK"_s);
    } catch (const StorageError &error) {
        // After a failed rollback, the connection's state is unknown, so close it.
        qCWarning(storageLog, "rollback failed: %s", error.what());
        m_connection.close();
    }
}

const domain::CallContext &Transaction::call() const
{
    static const domain::CallContext none;
    return m_call ? *m_call : none;
}

QueryResult Transaction::run(const QString &sql, std::span<const SqlValue> values)
{
    if (!m_isOpen)
        throw std::logic_error("a statement after the end of its transaction");
    try {
        return m_access == Access::OneSelect && !m_isJoined ? m_connection.runAlone(sql, values)
                                                            : m_connection.run(sql, values);
    } catch (const StorageError &error) {
        if (error.sqlState() == "53100"_L1)
            ++fullDiskRefusals;
        throw;
    }
}

std::vector<Row> Transaction::query(const QString &sql, std::initializer_list<SqlValue> values)
{
    return query(sql, std::span(values.begin(), values.size()));
}

std::vector<Row> Transaction::query(const QString &sql, std::span<const SqlValue> values)
{
    return run(sql, values).rows;
}

std::optional<Row> Transaction::queryRow(const QString &sql, std::initializer_list<SqlValue> values)
{
    const std::vector<Row> rows = query(sql, values);
    return rows.empty() ? std::nullopt : std::optional(rows.front());
}

int Transaction::execute(const QString &sql, std::initializer_list<SqlValue> values)
{
    return execute(sql, std::span(values.begin(), values.size()));
}

int Transaction::execute(const QString &sql, std::span<const SqlValue> values)
{
    return run(sql, values).changed;
}

void Transaction::send(const QString &sql, std::initializer_list<SqlValue> values)
{
    send(sql, std::span(values.begin(), values.size()));
}

void Transaction::send(const QString &sql, std::span<const SqlValue> values)
{
    run(sql, values);
}

void Transaction::planForTheseValues()
{
    m_connection.run(u"SET LOCAL plan_cache_mode = force_custom_plan"_s);
}

void Transaction::planOnce()
{
    m_connection.run(u"SET LOCAL plan_cache_mode = force_generic_plan"_s);
}

void Transaction::commit()
{
    if (!std::exchange(m_isOpen, false))
        return;
    if (!m_isJoined && m_access != Access::OneSelect)
        m_connection.commit(m_lastAuditEvent);
    else if (m_isJoined && m_access == Access::ReadWrite)
        m_connection.enclosing()->keepPart(m_lastAuditEvent);
}

EnclosingTransaction::EnclosingTransaction(Connection &connection, FailedPart failedPart)
    : m_connection(connection), m_transaction(connection), m_failedPart(failedPart)
{
    if (m_transaction.isJoined())
        throw std::logic_error("an enclosing transaction within another");
    m_connection.setEnclosing(this);
}

EnclosingTransaction::~EnclosingTransaction()
{
    m_connection.setEnclosing(nullptr);
}

void EnclosingTransaction::beginPart()
{
    if (m_failedPart == FailedPart::UndoesItself)
        m_connection.run(u"SAVEPOINT sb_part"_s);
}

void EnclosingTransaction::keepPart(const QUuid &lastAuditEvent)
{
    if (!lastAuditEvent.isNull())
        m_transaction.noteAuditEvent(lastAuditEvent);
    if (m_failedPart == FailedPart::UndoesItself)
        m_connection.run(u"RELEASE SAVEPOINT sb_part"_s);
}

void EnclosingTransaction::undoPart()
{
    m_isUndone = m_failedPart == FailedPart::UndoesAll;
    // AND CHAIN begins a new transaction, so that later statements aren't autocommitted.
    m_connection.run(m_isUndone ? u"ROLLBACK AND CHAIN"_s : u"ROLLBACK TO SAVEPOINT sb_part"_s);
}

void EnclosingTransaction::commit()
{
    if (m_isUndone)
        throw std::logic_error("a commit after a part has failed");
    m_connection.setEnclosing(nullptr);
    m_transaction.commit();
}

} // namespace sb::storage
