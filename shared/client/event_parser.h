// Parses server-sent events from a byte stream (HTML standard, section 9.2.6).
#pragma once

#include <optional>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::client {

struct ServerSentEvent
{
    /// Last id that this event or an earlier one set.
    QString id = {};
    QString type = {};
    QByteArray data = {};

    bool operator==(const ServerSentEvent &) const = default;
};

class EventParser
{
public:
    /// Returns the events that these bytes complete. Returns nullopt when an event exceeds 1 MiB.
    /// The stream cannot be used after that.
    [[nodiscard]] std::optional<std::vector<ServerSentEvent>> feed(const QByteArray &bytes);

    /// Returns the ID to resume from, which is the last one whose block was complete. An event that
    /// was cut off by the end of the stream isn't counted, so the server sends it again.
    [[nodiscard]] const QString &lastId() const { return m_lastId; }

private:
    void takeLine(QByteArrayView line, std::vector<ServerSentEvent> &events);

    QByteArray m_buffer;
    bool m_isFirst = true;
    bool m_skipLineFeed = false;
    QString m_namedId;
    QString m_lastId;
    QString m_type;
    QByteArray m_data;
    bool m_hasData = false;
};

} // namespace sb::client
