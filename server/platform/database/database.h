// Source of connections: one per thread, opened on first use with time zone UTC, a
// statement_timeout and an application_name.
#pragma once

#include "server/platform/database/transaction.h"

#include <atomic>
#include <chrono>
#include <memory>

#include <QString>
#include <QUuid>

namespace sb::storage {

/// Options for connecting to PostgreSQL. `url` is a `DATABASE_URL` in URI or keyword form, parsed
/// by PQconninfoParse.
struct DatabaseOptions
{
    QString url = {};
    std::chrono::milliseconds statementTimeout{8000};
    /// A connection older than this is reopened between transactions (DATABASE_CONN_LIFETIME).
    std::chrono::seconds connectionLifetime{1800};
    QString applicationName = QStringLiteral("sb-server");
};

/// Connection counts of all threads.
struct ConnectionStats
{
    /// Currently open connections, and how many of them are in a transaction.
    int open = 0;
    int busy = 0;
    /// Since the start of the process.
    quint64 opened = 0;
    quint64 failed = 0;
    /// Number of times that a thread waited for a response.
    quint64 roundTrips = 0;
    /// Number of statements with placeholders. Several can share a round trip.
    quint64 statements = 0;
};

/// Counters that all connections of one database update.
struct ConnectionCounters
{
    std::atomic<int> open = 0;
    std::atomic<int> busy = 0;
    std::atomic<quint64> opened = 0;
    std::atomic<quint64> failed = 0;
    std::atomic<quint64> roundTrips = 0;
    std::atomic<quint64> statements = 0;
};

/// Follows what happens on a database's connections. Called on the connection's own thread.
class ConnectionWatch
{
public:
    ConnectionWatch() = default;
    ConnectionWatch(const ConnectionWatch &) = delete;
    ConnectionWatch &operator=(const ConnectionWatch &) = delete;
    virtual ~ConnectionWatch() = default;

    /// Called before anything else uses a new connection. May run transactions on it, or throw
    /// StorageError to refuse it.
    virtual void opened() = 0;
    /// Called after a commit that wrote audit events, with the last of them.
    virtual void committed(const QUuid &auditEventId) = 0;
};

class Database
{
public:
    /// `watch` must outlive all use of the connections.
    explicit Database(DatabaseOptions options, ConnectionWatch *watch = nullptr);
    Database(const Database &) = delete;
    Database &operator=(const Database &) = delete;
    ~Database();

    /// Returns the calling thread's connection. It is created on first use and closed when the
    /// thread ends. Throws StorageError.
    Connection &connection() const;
    /// Throws StorageError if a pooler hands a connection's session to other clients between
    /// transactions. That would break prepared statements, notifications and advisory locks, which
    /// all belong to a session.
    void refuseSharedSessions() const;
    /// Returns whether the calling thread works within an EnclosingTransaction.
    [[nodiscard]] bool isEnclosed() const;
    /// Closes the calling thread's connection. Every thread that used the database must call this
    /// before the database is destroyed.
    void closeThreadConnection() const;

    [[nodiscard]] const DatabaseOptions &options() const { return m_options; }

    [[nodiscard]] ConnectionStats figures() const;

private:
    DatabaseOptions m_options;
    ConnectionWatch *m_watch;
    quint64 m_id;
    /// Shared, because connections may briefly outlive the database when their threads end.
    std::shared_ptr<ConnectionCounters> m_counters = std::make_shared<ConnectionCounters>();
};

} // namespace sb::storage
