#include "server/platform/database/database.h"

#include "server/platform/database/connection.h"

#include <atomic>
#include <unordered_map>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

std::atomic<quint64> databaseCount{0};
std::atomic<quint64> connectionCount{0};

/// Connections of the calling thread, by the id of their database.
thread_local std::unordered_map<quint64, std::unique_ptr<Connection>> connections;

} // namespace

Database::Database(DatabaseOptions options, ConnectionWatch *watch)
    : m_options(std::move(options)), m_watch(watch), m_id(++databaseCount)
{}

Database::~Database()
{
    closeThreadConnection();
}

Connection &Database::connection() const
{
    auto &mine = connections[m_id];
    if (!mine)
        mine = std::make_unique<Connection>(
            m_options, u"sb_"_s + QString::number(++connectionCount), m_counters, m_watch);
    return *mine;
}

void Database::refuseSharedSessions() const
{
    Connection &first = connection();
    const int backend = first.askForBackend();
    if (backend == first.announcedBackend())
        return;
    Connection second(m_options, u"sb_"_s + QString::number(++connectionCount), m_counters);
    // Ask repeatedly, because in a busy pool, each connection may get its own process by chance.
    // Don't simply alternate between the two connections, because a pool may hand out its sessions
    // round-robin.
    constexpr int questions = 30;
    for (int question = 0; question < questions; ++question) {
        const bool isFirst = question % 3 != 0;
        if (((isFirst ? first : second).askForBackend() == backend) != isFirst)
            throw StorageError(QString(), sharedSessionFault);
    }
}

bool Database::isEnclosed() const
{
    const auto mine = connections.find(m_id);
    return mine != connections.end() && mine->second->isEnclosed();
}

ConnectionStats Database::figures() const
{
    return {.open = m_counters->open,
            .busy = m_counters->busy,
            .opened = m_counters->opened,
            .failed = m_counters->failed,
            .roundTrips = m_counters->roundTrips,
            .statements = m_counters->statements};
}

void Database::closeThreadConnection() const
{
    connections.erase(m_id);
}

} // namespace sb::storage
