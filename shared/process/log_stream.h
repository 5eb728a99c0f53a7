// Writes log lines to a descriptor whose reader may be slow or gone. The caller never blocks.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

#include <QByteArray>

namespace sb::process {

class LogStream
{
public:
    /// Returns the line that reports the number of lost lines. Called in the stream's thread.
    using GapLine = std::function<QByteArray(std::uint64_t)>;

    /// Starts a separate thread for writing. The caller keeps ownership of `descriptor` and must
    /// keep it open. Up to `maxWaiting` bytes of lines are buffered. If lines were lost, `gapLine`
    /// is written once the buffer is empty.
    explicit LogStream(int descriptor, std::size_t maxWaiting = 1024 * 1024, GapLine gapLine = {});
    LogStream(const LogStream &) = delete;
    LogStream &operator=(const LogStream &) = delete;
    /// Waits up to 1 s for buffered lines. A thread that still blocks in a write is abandoned.
    ~LogStream();

    /// Thread-safe. Returns false if the line is dropped because the buffer is full.
    bool write(QByteArray line);
    /// Waits until every buffered line is written, or for `timeout`. Returns false on timeout.
    bool flush(std::chrono::milliseconds timeout);

    /// Number of lines that were not written completely: the buffer was full, or the descriptor
    /// failed.
    [[nodiscard]] std::uint64_t dropped() const;

private:
    struct State;
    static void run(State &state);

    /// Shared with the writer thread, which may outlive this object.
    std::shared_ptr<State> m_state;
};

} // namespace sb::process
