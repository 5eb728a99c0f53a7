// Response body without a known length, produced piece by piece while it is sent.
#pragma once

#include <chrono>
#include <memory>

#include <QByteArray>

namespace sb::http {

struct Piece
{
    QByteArray bytes = {};
    /// Last piece of the stream.
    bool isLast = false;
    /// The source failed. The connection is aborted, as after an exception.
    bool isBroken = false;
    /// For a piece without bytes: `next` runs again when data may have appeared (Server::wake), at
    /// the latest after this time.
    std::chrono::milliseconds timeout{0};
};

class StreamSource
{
public:
    StreamSource() = default;
    StreamSource(const StreamSource &) = delete;
    StreamSource &operator=(const StreamSource &) = delete;
    virtual ~StreamSource() = default;

    /// Returns the next piece, at most some ten kilobytes. Runs in worker threads, each time in a
    /// different one but never concurrently. Called only after the client has received the previous
    /// pieces. Must return quickly. An exception aborts the connection, so that the client does not
    /// treat a partial response as complete.
    [[nodiscard]] virtual Piece next() = 0;
};

struct Stream
{
    /// Null if the response is not a stream.
    std::shared_ptr<StreamSource> source = {};
    /// The stream has no end of its own. Draining the server ends it. Other streams are completed.
    bool isEndless = false;

    explicit operator bool() const { return source != nullptr; }
};

} // namespace sb::http
