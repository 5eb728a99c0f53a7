#include "server/platform/metrics/process_stats.h"

#include <ctime>
#include <sys/resource.h>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QList>

namespace sb::metrics {

namespace {

QByteArray contentOf(const char *path)
{
    QFile file(QString::fromLatin1(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

double secondsOf(clockid_t clock)
{
    timespec time = {};
    ::clock_gettime(clock, &time);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

/// Returns the boot time as Unix time. /proc/stat contains it too, but a sandboxed service may be
/// unable to read that.
double bootTime()
{
    return secondsOf(CLOCK_REALTIME) - secondsOf(CLOCK_BOOTTIME);
}

} // namespace

ProcessStats processStats()
{
    // See proc(5). The process name is in parentheses and may contain any character. The first
    // field after it is field 3.
    const QByteArray stat = contentOf("/proc/self/stat");
    const QList<QByteArray> fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');
    const auto field = [&](qsizetype number) { return fields.value(number - 3).toLongLong(); };
    const auto ticks = static_cast<double>(::sysconf(_SC_CLK_TCK));
    rlimit files = {};
    ::getrlimit(RLIMIT_NOFILE, &files);
    static const double booted = bootTime();
    const QDir descriptors(QStringLiteral("/proc/self/fd"));
    return {
        .cpuSeconds = static_cast<double>(field(14) + field(15)) / ticks,
        .residentBytes = field(24) * ::sysconf(_SC_PAGESIZE),
        .virtualBytes = field(23),
        .threads = field(20),
        .openFiles =
            descriptors.entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).size(),
        .maxOpenFiles = static_cast<std::int64_t>(files.rlim_cur),
        .startTime = booted + static_cast<double>(field(22)) / ticks};
}

} // namespace sb::metrics
