#include "shared/process/json_log.h"

#include "shared/core/clock.h"
#include "shared/process/log_stream.h"

#include <atomic>
#include <cstdlib>
#include <unistd.h>

#include <QLoggingCategory>

namespace sb::process {

using namespace Qt::StringLiterals;

namespace {

std::atomic<LogLevel> minLevel = LogLevel::Info;

LogLevel levelOf(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg:
        return LogLevel::Debug;
    case QtInfoMsg:
        return LogLevel::Info;
    case QtWarningMsg:
        return LogLevel::Warning;
    case QtCriticalMsg:
    case QtFatalMsg:
        break;
    }
    return LogLevel::Error;
}

QStringView toName(LogLevel level)
{
    constexpr QStringView names[] = {u"debug", u"info", u"warn", u"error"};
    return names[static_cast<std::size_t>(level)];
}

QByteArray lineOf(LogLevel level, QStringView category, QStringView message,
                  const std::function<void(codec::JsonWriter &)> &more)
{
    codec::JsonWriter line;
    line.beginObject().field(u"time", core::SystemClock().now(), codec::TimeFormat::Tn);
    line.field(u"level", toName(level)).field(u"category", category).field(u"message", message);
    if (more)
        more(line);
    return line.endObject().take() + '\n';
}

QByteArray gapLine(std::uint64_t missing)
{
    const QString text =
        u"%1 log lines were dropped here because they could not be written to standard error."_s
            .arg(missing);
    return lineOf(LogLevel::Warning, u"sb.log", text, {});
}

/// Never destroyed, because other threads may log until the process ends.
LogStream &standardError()
{
    static LogStream *const stream = [] {
        constexpr std::size_t maxWaiting = 1024 * 1024;
        auto *const made = new LogStream(STDERR_FILENO, maxWaiting, gapLine);
        std::atexit([] { flushLog(); });
        return made;
    }();
    return *stream;
}

void handleMessage(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    logLine(levelOf(type), QString::fromLatin1(context.category ? context.category : "default"),
            text);
    // Qt aborts the process after this message.
    if (type == QtFatalMsg)
        flushLog();
}

} // namespace

void installJsonLog(LogLevel least)
{
    minLevel = least;
    // Enable all of our categories, so that `minLevel` is the only filter.
    QLoggingCategory::setFilterRules(u"sb.*.debug=true"_s);
    qInstallMessageHandler(handleMessage);
}

void logLine(LogLevel level, QStringView category, QStringView message,
             const std::function<void(codec::JsonWriter &)> &more)
{
    if (level < minLevel)
        return;
    standardError().write(lineOf(level, category, message, more));
}

std::uint64_t droppedLogLines()
{
    return standardError().dropped();
}

void flushLog()
{
    standardError().flush(std::chrono::seconds(1));
}

} // namespace sb::process
