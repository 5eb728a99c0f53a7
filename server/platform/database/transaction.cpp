#include "server/platform/database/transaction.h"

#include "server/platform/common/caller.h"
#include "server/platform/database/connection.h"

#include <stdexcept>

#include <QLoggingCategory>
#include <QScopeGuard>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(storageLog, "sb.storage")

/// After a failed rollback, the connection's state is unknown, so this closes it.
template <typename Undo> void undoOrClose(Connection &connection, const Undo &undo)
{
    try {
        undo();
    } catch (const StorageError &error) {
        qCWarning(storageLog, "rollback failed: %s", error.what());
        connection.close();
    }
}

void requireOpen(bool isOpen)
{
    if (!isOpen)
        throw std::logic_error("a statement after the end of its transaction");
}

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
    if (!m_isOpen || leavesNothing)
        return;
    undoOrClose(m_connection, [&] {
        m_isJoined ? m_connection.enclosing()->undoPart() : m_connection.rollBack();
    });
}

const domain::CallContext &Transaction::call() const
{
    static const domain::CallContext none;
    return m_call ? *m_call : none;
}

QueryResult Transaction::run(const QString &sql, std::span<const SqlValue> values)
{
    requireOpen(m_isOpen);
    if (m_access != Access::OneSelect)
        return m_connection.run(sql, values);
    if (const QString last = std::exchange(m_lastStatement, sql); !last.isNull() && last != sql)
        throw std::logic_error("a second statement without a transaction");
    return m_isJoined ? m_connection.run(sql, values) : m_connection.runAlone(sql, values);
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
    requireOpen(m_isOpen);
    if (m_access == Access::OneSelect)
        throw std::logic_error("a queued statement without a transaction");
    m_connection.send(sql, values);
}

void Transaction::planForTheseValues()
{
    m_connection.send(u"SET LOCAL plan_cache_mode = force_custom_plan"_s);
}

void Transaction::planOnce()
{
    m_connection.send(u"SET LOCAL plan_cache_mode = force_generic_plan"_s);
}

void Transaction::commit()
{
    if (!std::exchange(m_isOpen, false))
        return;
    // A queued statement may fail, which leaves the transaction open.
    auto undo = qScopeGuard([&] {
        undoOrClose(m_connection, [&] {
            m_isJoined ? m_connection.enclosing()->undoPart() : m_connection.rollBack();
        });
    });
    if (!m_isJoined && m_access != Access::OneSelect)
        m_connection.commit(m_lastAuditEvent);
    else if (m_isJoined && m_access == Access::ReadWrite)
        m_connection.enclosing()->keepPart(m_lastAuditEvent);
    undo.dismiss();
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

/// A part with a savepoint runs the queue at both ends, so that it only fails or is undone because
/// of its own statements.
void EnclosingTransaction::beginPart()
{
    if (m_failedPart == FailedPart::UndoesItself) {
        m_connection.send(u"SAVEPOINT sb_part"_s);
        m_connection.flush();
    }
}

void EnclosingTransaction::keepPart(const QUuid &lastAuditEvent)
{
    if (m_failedPart == FailedPart::UndoesItself) {
        m_connection.send(u"RELEASE SAVEPOINT sb_part"_s);
        m_connection.flush();
    }
    if (!lastAuditEvent.isNull())
        m_transaction.noteAuditEvent(lastAuditEvent);
}

void EnclosingTransaction::undoPart()
{
    m_isUndone = m_failedPart == FailedPart::UndoesAll;
    m_connection.discardQueue();
    // AND CHAIN begins a new transaction, so that later statements aren't autocommitted.
    if (!m_connection.isLost())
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
