#include "console/session/live_updates.h"

#include <utility>

namespace sb::console {

namespace {

using std::chrono::milliseconds;

/// Polling interval without the event stream.
constexpr milliseconds pollEvery(4000);
/// The polling interval with the event stream, for changes that may not produce an event.
constexpr milliseconds livePollEvery(60'000);
/// While the stream is live, only every fifth poll triggers a refresh, unless one is needed sooner.
/// That's about five minutes, as in resources/web/main.js.
constexpr int pollsPerRefresh = 5;
/// Random jitter added to both intervals, so that clients don't all poll at the same time.
constexpr milliseconds pollSpread(2000);
/// The events caused by one change arrive within this time.
constexpr milliseconds gatherTime(120);
/// Retry interval after the server rejected the stream. The server may have been upgraded since.
constexpr std::chrono::minutes refusalTime(5);

} // namespace

LiveUpdates::LiveUpdates(crypto::RandomSource &random, QObject *parent)
    : QObject(parent), m_random(random)
{
    for (QTimer *timer : {&m_poll, &m_gather, &m_again})
        timer->setSingleShot(true);
    m_gather.setInterval(gatherTime);
    m_again.setInterval(refusalTime);
    m_poll.setObjectName(QStringLiteral("poll"));
    connect(&m_poll, &QTimer::timeout, this, &LiveUpdates::poll);
    connect(&m_gather, &QTimer::timeout, this,
            [this] { Q_EMIT refreshDue(std::exchange(m_gathered, {})); });
    connect(&m_again, &QTimer::timeout, this, [this] {
        if (m_stream)
            m_stream->start(m_stream->lastEventId());
    });
}

LiveUpdates::~LiveUpdates()
{
    stop();
}

void LiveUpdates::start(client::HttpClient &http, const QUrl &server, core::SecretBytes token)
{
    stop();
    m_stream = std::make_unique<client::EventStream>(http, server, m_random);
    m_stream->setToken(std::move(token));
    connect(m_stream.get(), &client::EventStream::connected, this, [this] { setLive(true); });
    connect(m_stream.get(), &client::EventStream::changed, this,
            [this](const client::ChangeNotice &notice) {
                if (!m_gather.isActive())
                    m_gather.start();
                m_gathered.push_back(notice);
                Q_EMIT happened(notice);
            });
    connect(m_stream.get(), &client::EventStream::resetRequired, this,
            [this] { Q_EMIT refreshDue({}); });
    connect(m_stream.get(), &client::EventStream::disconnected, this, [this] { setLive(false); });
    // Queued, because a receiver may call stop(), which would destroy the stream inside its own
    // signal.
    connect(
        m_stream.get(), &client::EventStream::refused, this,
        [this](const client::ApiError &error) {
            if (!m_stream)
                return;
            m_again.start();
            setLive(false);
            Q_EMIT refused(error);
        },
        Qt::QueuedConnection);
    m_stream->start();
    schedulePoll();
}

void LiveUpdates::stop()
{
    for (QTimer *timer : {&m_poll, &m_gather, &m_again})
        timer->stop();
    m_gathered.clear();
    m_isLive = false;
    // Destroyed immediately, because the caller may destroy the HTTP client next.
    m_stream.reset();
}

void LiveUpdates::setLive(bool isLive)
{
    if (m_isLive == isLive)
        return;
    m_isLive = isLive;
    schedulePoll();
    Q_EMIT liveChanged(isLive);
    // Refresh everything, because events may have been missed during the interruption.
    refreshAll();
}

void LiveUpdates::poll()
{
    schedulePoll();
    // Refresh if the stream's position hasn't moved, because an open database transaction may be
    // holding events back. An idle server looks the same, but it can afford the extra calls.
    const QString position = m_stream->lastEventId();
    const bool hasMoved = std::exchange(m_polledAt, position) != position;
    Q_EMIT aboutToPoll();
    if (!m_isLive || !hasMoved || --m_pollsUntilRefresh <= 0)
        refreshAll();
}

void LiveUpdates::refreshAll()
{
    m_pollsUntilRefresh = pollsPerRefresh;
    Q_EMIT refreshDue({});
}

void LiveUpdates::schedulePoll()
{
    client::Backoff spread(m_random, {.first = pollSpread, .max = pollSpread});
    m_poll.start((m_isLive ? livePollEvery : pollEvery) + spread.next());
}

} // namespace sb::console

#include "moc_live_updates.cpp"
