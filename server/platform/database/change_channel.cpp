#include "server/platform/database/change_channel.h"

#include "server/platform/database/connection.h"

#include <algorithm>
#include <cerrno>
#include <poll.h>
#include <sys/eventfd.h>
#include <system_error>
#include <unistd.h>

#include <QLoggingCategory>

namespace sb::storage {

namespace {

Q_LOGGING_CATEGORY(channelLog, "sb.storage.channel")

/// Announcements within this time are merged into one notification.
constexpr int gatherMilliseconds = 5;
/// Interval of the check that detects a dead connection.
constexpr int aliveCheckMilliseconds = 15'000;
constexpr int minPause = 200;
constexpr int maxPause = 5'000;

} // namespace

ChangeChannel::ChangeChannel(DatabaseOptions options, std::function<void()> onChange)
    : m_options(std::move(options)), m_onChange(std::move(onChange)),
      m_bell(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))
{
    if (m_bell < 0)
        throw std::system_error(errno, std::generic_category(), "eventfd");
}

ChangeChannel::~ChangeChannel()
{
    stop();
    ::close(m_bell);
}

void ChangeChannel::start()
{
    if (!m_thread.joinable())
        m_thread = std::thread([this] { run(); });
}

void ChangeChannel::stop()
{
    m_stopping = true;
    ring();
    if (m_thread.joinable())
        m_thread.join();
}

void ChangeChannel::announce()
{
    if (!m_announce.exchange(true))
        ring();
}

void ChangeChannel::ring()
{
    // The write only fails if the counter is full, and then the thread wakes up anyway.
    const eventfd_t once = 1;
    (void)::eventfd_write(m_bell, once);
}

/// Waits until `ring` is called or the socket has data. Returns false on timeout.
bool ChangeChannel::waitFor(int socket, int milliseconds)
{
    pollfd watched[] = {{.fd = m_bell, .events = POLLIN, .revents = 0},
                        {.fd = socket, .events = POLLIN, .revents = 0}};
    const bool isReady = ::poll(watched, 2, milliseconds) > 0;
    eventfd_t rung = 0;
    if ((watched[0].revents & POLLIN) != 0)
        (void)::eventfd_read(m_bell, &rung);
    return isReady;
}

void ChangeChannel::run()
{
    int pause = minPause;
    while (!m_stopping) {
        try {
            serve();
            pause = minPause;
        } catch (const StorageError &error) {
            // Until the channel is back, waiting calls check for changes every 2 s.
            qCWarning(channelLog, "change channel: %s", error.what());
            (void)waitFor(-1, pause);
            pause = std::min(2 * pause, maxPause);
        }
    }
}

void ChangeChannel::serve()
{
    // Connection names must be unique within the process, and tests run several servers in one
    // process, so we number them.
    static std::atomic<quint64> made = 0;
    Connection connection(m_options, QStringLiteral("sb_channel_%1").arg(++made));
    connection.ensureOpen();
    connection.run(QStringLiteral("LISTEN sb_changes"));
    m_onChange();
    while (!m_stopping) {
        const bool isSilent = !waitFor(connection.socket(), aliveCheckMilliseconds);
        if (m_announce) {
            ::poll(nullptr, 0, gatherMilliseconds);
            m_announce = false;
            connection.run(QStringLiteral("NOTIFY sb_changes"));
        } else if (isSilent) {
            connection.run(QStringLiteral("SELECT 1"));
        }
        if (connection.takeForeignNotifications())
            m_onChange();
    }
}

} // namespace sb::storage
