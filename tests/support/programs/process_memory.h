// Memory and thread count of a process, for tests of limits.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <vector>

#include <QByteArray>
#include <QFile>

namespace sb::test {

/// Returns the number after `name` in /proc/self/status, or -1. `name` includes the colon.
inline qint64 processStatus(const QByteArray &name)
{
    QFile file(QStringLiteral("/proc/self/status"));
    if (!file.open(QIODevice::ReadOnly))
        return -1;
    for (const QByteArray &line : file.readAll().split('\n')) {
        if (line.startsWith(name))
            return line.mid(name.size()).trimmed().split(' ').first().toLongLong();
    }
    return -1;
}

inline qint64 residentKib()
{
    return processStatus("VmRSS:");
}

inline int threadCount()
{
    return static_cast<int>(processStatus("Threads:"));
}

/// The search pattern is stored XORed with this value. The search then finds real copies only, not
/// the pattern itself.
inline constexpr char memoryMask = 0x55;

/// Returns the positions in `bytes` of the pattern, which is masked with memoryMask.
inline std::vector<std::size_t> copiesIn(std::string_view bytes, const QByteArray &masked)
{
    const auto isSame = [](char hidden, char seen) { return (hidden ^ memoryMask) == seen; };
    const auto size = static_cast<std::size_t>(masked.size());
    const char first = static_cast<char>(masked.front() ^ memoryMask);
    std::vector<std::size_t> places;
    for (std::size_t at = bytes.find(first); at != bytes.npos && at + size <= bytes.size();
         at = bytes.find(first, at + 1)) {
        if (std::equal(masked.begin(), masked.end(), bytes.substr(at).begin(), isSame))
            places.push_back(at);
    }
    return places;
}

/// Counts copies of the masked pattern in the memory of this process, or of the process `pid`.
/// Reads /proc/PID/mem, so it covers all writable memory. Returns -1 without permission.
inline int copiesInMemory(const QByteArray &masked, qint64 pid = 0)
{
    const QString process =
        QStringLiteral("/proc/%1/").arg(pid ? QString::number(pid) : QStringLiteral("self"));
    QFile maps(process + QStringLiteral("maps"));
    QFile memory(process + QStringLiteral("mem"));
    if (!maps.open(QIODevice::ReadOnly) ||
        !memory.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return -1;
    static std::vector<char> buffer(1024 * 1024);
    const auto ownFrom = reinterpret_cast<std::uintptr_t>(buffer.data());
    const auto isElsewhere = [&](std::uintptr_t place) {
        return pid != 0 || place < ownFrom || place >= ownFrom + buffer.size();
    };
    const auto size = static_cast<std::size_t>(masked.size());
    int found = 0;
    for (const QByteArray &line : maps.readAll().split('\n')) {
        const QList<QByteArray> range = line.split(' ').first().split('-');
        if (range.size() != 2 || !line.contains(" rw"))
            continue;
        const qulonglong end = range[1].toULongLong(nullptr, 16);
        for (qulonglong at = range[0].toULongLong(nullptr, 16); at < end;) {
            const qint64 wanted =
                static_cast<qint64>(std::min<qulonglong>(buffer.size(), end - at));
            const qint64 read =
                memory.seek(static_cast<qint64>(at)) ? memory.read(buffer.data(), wanted) : -1;
            if (read < static_cast<qint64>(size))
                break;
            const std::string_view bytes(buffer.data(), static_cast<std::size_t>(read));
            for (const std::size_t each : copiesIn(bytes, masked))
                found += static_cast<int>(isElsewhere(at + each));
            at += static_cast<qulonglong>(read) -
                  (read == wanted && at + static_cast<qulonglong>(read) < end ? size - 1 : 0);
        }
    }
    std::memset(buffer.data(), 0, buffer.size());
    return found;
}

} // namespace sb::test
