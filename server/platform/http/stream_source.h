// A response body of unknown length, produced piece by piece as it is sent.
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
    /// Only used if `bytes` is empty. `next` then runs again when data may be available
    /// (Server::wake), or after this timeout at the latest.
    std::chrono::milliseconds timeout{0};
};

class StreamSource
{
public:
    StreamSource() = default;
    StreamSource(const StreamSource &) = delete;
    StreamSource &operator=(const StreamSource &) = delete;
    virtual ~StreamSource() = default;

    /// Returns the next piece, at most a few tens of kilobytes. Runs on worker threads, possibly a
    /// different one each time, but never concurrently. Not called while the connection has a
    /// backlog of unsent output. Must return quickly. An exception aborts the connection, so that
    /// the client doesn't mistake a partial response for a complete one.
    [[nodiscard]] virtual Piece next() = 0;
};

struct Stream
{
    /// Null if the response is not a stream.
    std::shared_ptr<StreamSource> source = {};
    /// True if the stream never ends on its own. Draining the server ends such a stream, but lets
    /// other streams finish.
    bool isEndless = false;

    explicit operator bool() const { return source != nullptr; }
};

} // namespace sb::http
