// One connection to PostgreSQL. QtSql runs its statements. Belongs to one thread.
//
// Statements that nobody waits for are queued, and travel in one message with the next one that
// someone does wait for. PostgreSQL runs them in order, and skips the rest once one fails.
#pragma once

#include "server/platform/database/database.h"
#include "shared/core/secret_bytes.h"

#include <chrono>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include <QByteArray>
#include <QSqlDatabase>
#include <QStringList>

class QSqlError;
struct pg_conn;

namespace sb::storage {

inline const QString sharedSessionFault =
    QStringLiteral("A connection pooler is sharing sessions between clients, as PgBouncer does in "
                   "transaction mode. Use pool_mode = session, or connect to PostgreSQL directly.");

class Connection
{
public:
    /// `name` must be unique in the process. Does not connect yet.
    Connection(
        const DatabaseOptions &options, QString name,
        std::shared_ptr<ConnectionCounters> counters = std::make_shared<ConnectionCounters>(),
        ConnectionWatch *watch = nullptr);
    Connection(const Connection &) = delete;
    Connection &operator=(const Connection &) = delete;
    ~Connection();

    /// Connects, or reconnects if the connection is lost, read-only or older than its lifetime.
    /// Call this outside a transaction. Throws StorageError.
    void ensureOpen();
    /// Runs the queue, and then constant statements without values. Throws StorageError.
    void run(const QString &statements);
    /// Runs the queue together with a statement that has placeholders. The statement is prepared on
    /// first use. Throws StorageError.
    QueryResult run(const QString &sql, std::span<const SqlValue> values);

    /// Queues exactly one constant statement. Call this inside a transaction.
    void send(const QString &statement);
    /// Queues a statement with placeholders, and runs the queue if it has become large. Call this
    /// inside a transaction. Throws StorageError.
    void send(const QString &sql, std::span<const SqlValue> values);
    /// Runs the queue, and returns the result of its last statement. Throws StorageError.
    QueryResult flush();
    /// Empties the queue, except for a BEGIN.
    void discardQueue();

    // begin() and runAlone() connect if needed, and a connection that was lost since its last use
    // is silently replaced. Both throw StorageError.

    /// Queues `statement`, which begins a transaction.
    void begin(const QString &statement);
    /// Runs a statement that changes nothing, outside a transaction.
    QueryResult runAlone(const QString &sql, std::span<const SqlValue> values);

    /// Runs the queue and commits. `lastAuditEvent` is null if the transaction wrote none. Throws
    /// StorageError, after which you must call rollBack().
    void commit(const QUuid &lastAuditEvent);
    /// Empties the queue, and rolls back the transaction if there is one. Throws StorageError.
    void rollBack();

    [[nodiscard]] bool isLost() const;
    /// Queries the ID of the PostgreSQL process that serves this connection, without using a
    /// prepared statement. Throws StorageError.
    [[nodiscard]] int askForBackend();
    /// Returns the process ID that the server reported at login. A connection pooler reports a
    /// made-up ID instead.
    [[nodiscard]] int announcedBackend() const;
    /// Returns the SCRAM verifier that PostgreSQL stores for a password. Computed locally, so that
    /// the password is not sent.
    [[nodiscard]] QByteArray passwordVerifier(const QString &role,
                                              const core::SecretBytes &password) const;
    void close();

    /// Returns the socket, for waiting until the server sends data.
    [[nodiscard]] int socket() const;
    /// Reads pending notifications. Returns whether one came from another session.
    [[nodiscard]] bool takeForeignNotifications();

    /// Returns whether new transactions are nested in an already open one (see
    /// EnclosingTransaction).
    [[nodiscard]] bool isEnclosed() const { return m_enclosing != nullptr; }

    [[nodiscard]] EnclosingTransaction *enclosing() const { return m_enclosing; }

    void setEnclosing(EnclosingTransaction *enclosing) { m_enclosing = enclosing; }

    [[nodiscard]] ConnectionCounters &counters() { return *m_counters; }

private:
    struct Prepared
    {
        /// The name of each parameter. Empty for a `?`.
        QStringList parameters = {};
        /// Empty until PostgreSQL has prepared the statement.
        QString name = {};
    };

    struct Queued
    {
        QString sql = {};
        /// The escaped values. Absent for a constant statement, which isn't prepared.
        std::optional<QString> arguments = {};
    };

    void open();
    void showToWatch();
    void drop();
    [[nodiscard]] pg_conn *handle() const;
    [[nodiscard]] Prepared &entryFor(const QString &sql);
    void prepare(const QString &sql, Prepared &entry);
    void enqueue(const QString &sql, std::span<const SqlValue> values);
    QueryResult runInOrder(std::span<const Queued> statements);
    QueryResult exchange(const QString &text, int statements);
    [[nodiscard]] bool isDisconnect(const StorageError &error) const;
    [[nodiscard]] StorageError errorOf(const QSqlError &error);

    const DatabaseOptions &m_options;
    QString m_name;
    std::shared_ptr<ConnectionCounters> m_counters;
    ConnectionWatch *m_watch;
    bool m_isWithWatch = false;
    QSqlDatabase m_database;
    /// Prepared statements, keyed by their SQL.
    std::unordered_map<QString, Prepared> m_prepared;
    std::vector<Queued> m_queue;
    /// The number of characters in the queued values.
    qsizetype m_queuedSize = 0;
    /// True while the queue starts with BEGIN.
    bool m_isBeginQueued = false;
    /// True once a statement of the current flush() has succeeded.
    bool m_hasSucceeded = false;
    EnclosingTransaction *m_enclosing = nullptr;
    /// True if the server rejected a write. This triggers a reconnect, which may reach the primary
    /// or find the server writable again.
    bool m_isReadOnly = false;
    std::chrono::steady_clock::time_point m_openedAt;
};

} // namespace sb::storage
