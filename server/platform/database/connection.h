// One connection to PostgreSQL. QtSql runs its statements. Belongs to one thread.
#pragma once

#include "server/platform/database/database.h"
#include "shared/core/secret_bytes.h"

#include <chrono>
#include <memory>
#include <span>
#include <unordered_map>

#include <QByteArray>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QStringList>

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
    /// Runs constant statements without values. Throws StorageError.
    void run(const QString &statements);
    /// Runs a statement with placeholders. It is prepared on first use. Throws StorageError.
    QueryResult run(const QString &sql, std::span<const SqlValue> values);

    // begin() and runAlone() connect if needed, and silently replace a connection that was lost
    // since its last use. Both throw StorageError.

    /// Begins a transaction with `statement`.
    void begin(const QString &statement);
    /// Runs a statement that changes nothing, outside a transaction.
    QueryResult runAlone(const QString &sql, std::span<const SqlValue> values);

    /// Ends the transaction. `lastAuditEvent` is null if it wrote none. Throws StorageError.
    void commit(const QUuid &lastAuditEvent);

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
        QSqlQuery query;
        /// The name of each parameter. Empty for a `?`.
        QStringList parameters = {};
    };

    template <typename Work> auto onLiveConnection(const Work &work);
    void open();
    void showToWatch();
    void drop();
    [[nodiscard]] pg_conn *handle() const;
    [[nodiscard]] Prepared &prepared(const QString &sql);
    void finish(QSqlQuery &query, std::span<const SqlValue *const> values);
    [[nodiscard]] StorageError errorOf(const QSqlError &error);

    const DatabaseOptions &m_options;
    QString m_name;
    std::shared_ptr<ConnectionCounters> m_counters;
    ConnectionWatch *m_watch;
    bool m_isWithWatch = false;
    QSqlDatabase m_database;
    /// Prepared statements, keyed by their SQL.
    std::unordered_map<QString, Prepared> m_prepared;
    EnclosingTransaction *m_enclosing = nullptr;
    /// True if the server rejected a write. This triggers a reconnect, which may reach the primary
    /// or find the server writable again.
    bool m_isReadOnly = false;
    std::chrono::steady_clock::time_point m_openedAt;
};

} // namespace sb::storage
