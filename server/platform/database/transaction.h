// One transaction on one connection. Rolls back unless committed. Repositories require it as a
// parameter, so that no statement can run outside a transaction.
//
// Within an EnclosingTransaction on the same connection it becomes a part of that one. `commit`
// then keeps its changes for the common commit. Destruction without `commit` undoes them, and with
// FailedPart::UndoesAll all other parts too.
#pragma once

#include "server/platform/database/row.h"
#include "server/platform/database/sql_value.h"
#include "server/platform/database/storage_error.h"

#include <initializer_list>
#include <optional>
#include <span>
#include <vector>

#include <QString>

namespace sb::domain {
struct CallContext;
}

namespace sb::storage {

class Connection;
class EnclosingTransaction;

enum class Access {
    ReadWrite,
    /// All statements see the same state.
    ReadOnly,
    /// For one SELECT. PostgreSQL needs no separate beginning and end for it.
    OneSelect
};

/// What a part of an EnclosingTransaction undoes if it ends without a commit.
enum class FailedPart {
    /// Each part costs two more round trips, for its savepoint.
    UndoesItself,
    /// The enclosing transaction cannot be committed any more.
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
    /// Reconnects first if the connection is lost. Throws StorageError.
    explicit Transaction(Connection &connection, Access access = Access::ReadWrite);
    Transaction(const Transaction &) = delete;
    Transaction &operator=(const Transaction &) = delete;
    /// Rolls back if not committed. Never throws.
    ~Transaction();

    /// Runs one statement and returns all rows. Each `?` takes the next value without a name. A
    /// value that occurs twice is written `:status`, and given as `{"status", value}`.
    /// Throws StorageError. `sql` must contain no values, because its prepared form is cached by
    /// text.
    std::vector<Row> query(const QString &sql, std::initializer_list<SqlValue> values = {});
    std::vector<Row> query(const QString &sql, std::span<const SqlValue> values);
    /// Returns the first row, if there is one.
    std::optional<Row> queryRow(const QString &sql, std::initializer_list<SqlValue> values = {});
    /// Returns the number of changed rows.
    int execute(const QString &sql, std::initializer_list<SqlValue> values = {});
    int execute(const QString &sql, std::span<const SqlValue> values);

    /// Plans every further statement of this transaction for its actual values. For lists with
    /// optional filters: a plan for all values could use no index.
    void planForTheseValues();
    /// The opposite: each further statement keeps one plan for all values. PostgreSQL would plan a
    /// statement for a short list of IDs anew each time.
    void planOnce();

    /// Throws StorageError. No statement may run afterwards.
    void commit();

    /// Tells for which call the transaction runs. `call` must outlive it.
    void serve(const domain::CallContext &call) { m_call = &call; }

    /// Returns the call for which the transaction runs, or an empty one if there is none.
    [[nodiscard]] const domain::CallContext &call() const;

    /// Notes that the change has read its caller again
    /// (server/platform/transactions/current_actor.h).
    void noteCallerRead() { m_isCallerRead = true; }

    [[nodiscard]] bool isCallerRead() const { return m_isCallerRead; }

    /// Returns whether this is a part of an enclosing transaction, which makes the final commit.
    [[nodiscard]] bool isJoined() const { return m_isJoined; }

private:
    QueryResult run(const QString &sql, std::span<const SqlValue> values);

    Connection &m_connection;
    Access m_access;
    const domain::CallContext *m_call = nullptr;
    bool m_isJoined;
    bool m_isCallerRead = false;
    bool m_isOpen = true;
};

/// Combines all transactions that this thread runs in its lifetime into one commit.
class EnclosingTransaction
{
public:
    /// Throws StorageError, or std::logic_error inside another enclosing transaction.
    explicit EnclosingTransaction(Connection &connection,
                                  FailedPart failedPart = FailedPart::UndoesItself);
    EnclosingTransaction(const EnclosingTransaction &) = delete;
    EnclosingTransaction &operator=(const EnclosingTransaction &) = delete;
    /// Rolls back everything if not committed.
    ~EnclosingTransaction();

    [[nodiscard]] Transaction &transaction() { return m_transaction; }

    /// Throws StorageError, or std::logic_error if a failed part has undone all.
    void commit();

private:
    friend Transaction;

    void beginPart();
    void keepPart();
    void undoPart();

    Connection &m_connection;
    Transaction m_transaction;
    FailedPart m_failedPart;
    bool m_isUndone = false;
};

} // namespace sb::storage
