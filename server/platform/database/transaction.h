// One transaction on one connection. Rolls back unless committed. Repositories require it as a
// parameter, so that no statement can run outside a transaction.
//
// Inside an EnclosingTransaction on the same connection, it becomes a part of that transaction.
// `commit` then keeps its changes for the final commit, and destroying it without `commit` undoes
// them. With FailedPart::UndoesAll, that undoes all other parts too.
#pragma once

#include "server/platform/database/row.h"
#include "server/platform/database/sql_value.h"
#include "server/platform/database/storage_error.h"

#include <initializer_list>
#include <optional>
#include <span>
#include <vector>

#include <QString>
#include <QUuid>

namespace sb::domain {
struct CallContext;
}

namespace sb::storage {

class Connection;
class EnclosingTransaction;

enum class Access {
    ReadWrite,
    /// All statements see the same snapshot.
    ReadOnly,
    /// For a single SELECT, which needs no BEGIN or COMMIT. It may be repeated, but any other
    /// statement throws std::logic_error, because their results could contradict each other.
    OneSelect
};

/// What a part of an EnclosingTransaction undoes if it ends without a commit.
enum class FailedPart {
    /// Undoes only its own changes. Each part costs two extra round trips for its savepoint.
    UndoesItself,
    /// Undoes everything, and the enclosing transaction can no longer be committed.
    UndoesAll
};

struct QueryResult
{
    std::vector<Row> rows = {};
    /// Number of changed rows.
    int changed = 0;
};

class Transaction
{
public:
    /// BEGIN travels with the first statement. A connection that was lost before then is silently
    /// replaced. Throws StorageError.
    explicit Transaction(Connection &connection, Access access = Access::ReadWrite);
    Transaction(const Transaction &) = delete;
    Transaction &operator=(const Transaction &) = delete;
    /// Rolls back if not committed. Never throws.
    ~Transaction();

    /// Runs one statement and returns all rows. Each `?` takes the next unnamed value. To use a
    /// value twice, write `:status` in the SQL and pass `{"status", value}`.
    /// Throws StorageError. `sql` must not contain literal values, because prepared statements are
    /// cached by their text.
    std::vector<Row> query(const QString &sql, std::initializer_list<SqlValue> values = {});
    std::vector<Row> query(const QString &sql, std::span<const SqlValue> values);
    /// Returns the first row, if there is one.
    std::optional<Row> queryRow(const QString &sql, std::initializer_list<SqlValue> values = {});
    /// Returns the number of changed rows.
    int execute(const QString &sql, std::initializer_list<SqlValue> values = {});
    int execute(const QString &sql, std::span<const SqlValue> values);
    /// Like execute(), for a statement whose result nobody reads. It costs no round trip, because
    /// it travels with the next statement that is waited for, or with the commit. The order of the
    /// statements stays the same, and each still gets its own snapshot.
    ///
    /// If it fails, that later call throws. So don't use it if you catch its errors, or if
    /// something outside the database depends on its having run. Statements that travel together
    /// also share statement_timestamp(), which decides whether a grant has ended. So don't use it
    /// to wait for a lock right before reading someone's roles.
    void send(const QString &sql, std::initializer_list<SqlValue> values = {});
    void send(const QString &sql, std::span<const SqlValue> values);

    /// Plans every later statement in this transaction for its actual values. Use this for lists
    /// with optional filters, where a generic plan couldn't use an index.
    void planForTheseValues();
    /// The opposite of planForTheseValues(): every later statement uses one generic plan.
    /// Otherwise, PostgreSQL would replan a statement with a short list of IDs each time.
    void planOnce();

    /// Throws StorageError. No statement may run afterwards.
    void commit();

    /// Sets the call that the transaction runs for. `call` must outlive the transaction.
    void serve(const domain::CallContext &call) { m_call = &call; }

    /// Returns the call for which the transaction runs, or an empty one if there is none.
    [[nodiscard]] const domain::CallContext &call() const;

    /// Records that the caller has been reloaded in this transaction
    /// (server/platform/transactions/current_actor.h).
    void noteCallerRead() { m_isCallerRead = true; }

    [[nodiscard]] bool isCallerRead() const { return m_isCallerRead; }

    void noteAuditEvent(const QUuid &id) { m_lastAuditEvent = id; }

    /// Returns whether this is a part of an enclosing transaction, which makes the final commit.
    [[nodiscard]] bool isJoined() const { return m_isJoined; }

private:
    QueryResult run(const QString &sql, std::span<const SqlValue> values);

    Connection &m_connection;
    Access m_access;
    const domain::CallContext *m_call = nullptr;
    QUuid m_lastAuditEvent;
    /// Only used with Access::OneSelect.
    QString m_lastStatement;
    bool m_isJoined;
    bool m_isCallerRead = false;
    bool m_isOpen = true;
};

/// While this object exists, all transactions on this thread are combined into one commit.
class EnclosingTransaction
{
public:
    /// Throws StorageError on a database error, and std::logic_error if another enclosing
    /// transaction is already open.
    explicit EnclosingTransaction(Connection &connection,
                                  FailedPart failedPart = FailedPart::UndoesItself);
    EnclosingTransaction(const EnclosingTransaction &) = delete;
    EnclosingTransaction &operator=(const EnclosingTransaction &) = delete;
    /// Rolls back everything if not committed.
    ~EnclosingTransaction();

    [[nodiscard]] Transaction &transaction() { return m_transaction; }

    /// Throws StorageError, or std::logic_error if a failed part has rolled everything back.
    void commit();

private:
    friend Transaction;

    void beginPart();
    void keepPart(const QUuid &lastAuditEvent);
    void undoPart();

    Connection &m_connection;
    Transaction m_transaction;
    FailedPart m_failedPart;
    bool m_isUndone = false;
};

} // namespace sb::storage
