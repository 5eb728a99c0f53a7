// JSON logs on standard error, one object per line: `{"time","level","category","message",…}`.
#pragma once

#include "shared/codec/json_writer.h"

#include <cstdint>
#include <functional>

#include <QStringView>

namespace sb::process {

/// In ascending order of severity.
enum class LogLevel { Debug, Info, Warning, Error };

/// Redirects Qt's log messages to this format. Messages below `least` are dropped.
void installJsonLog(LogLevel least);

/// Writes one line. `more` adds members. Lines below the minimum level are dropped. Never blocks:
/// if standard error is not read, up to 1 MiB of lines is buffered. Further lines are dropped and
/// counted.
void logLine(LogLevel level, QStringView category, QStringView message,
             const std::function<void(codec::JsonWriter &)> &more = {});

/// Number of lines that were lost since the start.
[[nodiscard]] std::uint64_t droppedLogLines();

/// Waits up to 1 s for buffered lines. This also runs when the process exits.
void flushLog();

} // namespace sb::process
