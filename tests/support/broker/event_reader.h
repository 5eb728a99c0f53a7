// Reads GET /events from a raw socket, including the chunk headers.
#pragma once

#include "tests/support/deadline.h"

#include <memory>
#include <optional>
#include <vector>

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <QTcpSocket>

namespace sb::test {

struct StreamedEvent
{
    QByteArray id = {};
    QByteArray type = {};
    QJsonObject data = {};
};

class EventReader
{
public:
    /// Connects to `server` over HTTP and sends the request.
    EventReader(const QString &server, const QByteArray &token, const QByteArray &lastEventId = {});

    /// Waits for the response head. Returns 0 after a timeout.
    [[nodiscard]] int status(int milliseconds = deadlineMs);
    /// Waits until the stream is open, which is when it has sent its first position.
    [[nodiscard]] bool isOpen();
    /// Returns the next event, or nullopt after a timeout.
    [[nodiscard]] std::optional<StreamedEvent> next(int milliseconds = deadlineMs);
    /// Waits for the last chunk of the stream.
    [[nodiscard]] bool hasEnded(int milliseconds = deadlineMs);

    /// In lower case, because the case of header names differs between versions of Qt.
    [[nodiscard]] QByteArray head() const { return m_head.toLower(); }

    /// Returns the last received `id`, including those of lines without an event.
    [[nodiscard]] const QByteArray &lastId() const { return m_lastId; }

    [[nodiscard]] int heartbeats() const { return m_heartbeats; }

    void abort() { m_socket->abort(); }

private:
    void read();
    void takeBlock(const QByteArray &block);
    template <typename Condition> bool waitFor(Condition condition, int milliseconds);

    std::unique_ptr<QTcpSocket> m_socket = std::make_unique<QTcpSocket>();
    QByteArray m_received;
    QByteArray m_head;
    QByteArray m_text;
    QByteArray m_lastId;
    std::vector<StreamedEvent> m_events;
    int m_heartbeats = 0;
    bool m_hasEnded = false;
};

} // namespace sb::test
