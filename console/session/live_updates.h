// Reports when displayed data may be out of date. It uses the server's event stream, and falls back
// to polling while the stream is unavailable. After an interruption, the stream resumes from the
// last received event.
#pragma once

#include "console/session/event_effects.h"
#include "shared/client/event_stream.h"
#include "shared/crypto/random_source.h"

#include <memory>

#include <QObject>
#include <QTimer>

namespace sb::console {

class LiveUpdates : public QObject
{
    Q_OBJECT

public:
    /// `random` must outlive this object.
    explicit LiveUpdates(crypto::RandomSource &random, QObject *parent = nullptr);
    ~LiveUpdates() override;

    /// Starts following events from `server`, which has the format that ApiChannel expects. `http`
    /// must stay alive until stop().
    void start(client::HttpClient &http, const QUrl &server, core::SecretBytes token);
    /// Stops following events. No signals are emitted until the next start().
    void stop();

    /// True while the event stream is connected. Otherwise the server is polled.
    [[nodiscard]] bool isLive() const { return m_isLive; }

    /// Makes the next poll emit `refreshDue`, even if the stream has reported no change.
    void refreshAtNextPoll() { m_pollsUntilRefresh = 0; }

Q_SIGNALS:
    /// Emitted before each poll, so that a receiver can call refreshAtNextPoll().
    void aboutToPoll();
    /// Displayed data may be out of date. Events that arrive together are reported in one signal.
    void refreshDue(const sb::console::ReceivedEvents &events);
    /// The event stream was connected or lost.
    void liveChanged(bool isLive);
    void happened(const sb::client::ChangeNotice &notice);
    /// The server does not allow this token to use the stream.
    void refused(const sb::client::ApiError &error);

private:
    void setLive(bool isLive);
    void schedulePoll();
    void poll();
    void refreshAll();

    crypto::RandomSource &m_random;
    std::unique_ptr<client::EventStream> m_stream;
    bool m_isLive = false;
    QTimer m_poll{this};
    int m_pollsUntilRefresh = 0;
    /// The stream's position at the last poll.
    QString m_polledAt;
    QTimer m_gather;
    ReceivedEvents m_gathered;
    QTimer m_again;
};

} // namespace sb::console
