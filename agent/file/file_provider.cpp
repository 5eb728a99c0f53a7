#include "agent/file/file_provider.h"

#include "agent/file/file_rights.h"
#include "shared/api/store_rules.h"
#include "shared/client/await.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/sha256.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

#include <QFile>
#include <QStringList>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr off_t largestBundle = 64 * 1024 * 1024;
constexpr std::chrono::seconds maxLockWait(10);
constexpr std::chrono::milliseconds lockPause(10);
constexpr const char *lockName = ".lock";
/// Size of the test file that write probes create, which is that of an ordinary secret.
constexpr std::size_t trialBytes = 16 * 1024;

/// Converts errno for one secret. Permanent faults become InvalidValue: an unexpected link, a name
/// that is too long, a missing permission. All others become Unavailable, which is retried.
core::Failure systemFailure(const QString &what)
{
    const int why = errno;
    const bool isFinal = why == ELOOP || why == ENOTDIR || why == ENAMETOOLONG || why == EACCES ||
                         why == EPERM || why == EROFS;
    return failure(isFinal ? ErrorCode::InvalidValue : ErrorCode::Unavailable,
                   what + u": "_s + QString::fromUtf8(std::strerror(why)) + u'.');
}

/// Converts errno for a file or directory that can't be opened. Links get their own message,
/// because errno only says “Not a directory” or “Too many levels of symbolic links”.
core::Failure openFailure(int directory, const QByteArray &name, const QString &what)
{
    const core::Failure why = systemFailure(what);
    struct stat facts = {};
    if (::fstatat(directory, name.constData(), &facts, AT_SYMLINK_NOFOLLOW) != 0 ||
        !S_ISLNK(facts.st_mode))
        return why;
    return failure(ErrorCode::InvalidValue,
                   u"%1 is a link, and the agent does not follow links. Use the secret's real path "
                   u"under SB_FILE_ROOT."_s.arg(core::quoted(QFile::decodeName(name))));
}

/// Describes errno for the root directory, with the next step for the operator.
QString rootFault(const QString &root)
{
    const int why = errno;
    QString cause = QString::fromUtf8(std::strerror(why));
    if (why == EROFS)
        cause = u"is read-only for this agent. For a service, add ReadWritePaths=%1 in a drop-in. "
                u"For a container, use a writable mount."_s.arg(root);
    else if (why == EACCES || why == EPERM)
        cause = u"must be readable and writable by the agent's user. Make that user the owner."_s;
    else if (why == ENOENT || why == ENOTDIR)
        cause = u"is no longer a directory. Check its mount."_s;
    else if (why == ENOSPC || why == EDQUOT)
        cause = u"has no free space."_s;
    return u"SB_FILE_ROOT (%1) "_s.arg(root) + cause;
}

class Descriptor
{
public:
    explicit Descriptor(int number = -1) : m_number(number) {}

    Descriptor(Descriptor &&other) noexcept : m_number(std::exchange(other.m_number, -1)) {}

    Descriptor &operator=(Descriptor &&other) noexcept
    {
        std::swap(m_number, other.m_number);
        return *this;
    }

    Descriptor(const Descriptor &) = delete;
    Descriptor &operator=(const Descriptor &) = delete;

    ~Descriptor()
    {
        if (m_number >= 0)
            ::close(m_number);
    }

    [[nodiscard]] int number() const { return m_number; }

    [[nodiscard]] bool isOpen() const { return m_number >= 0; }

private:
    int m_number;
};

/// Opens the root directory. Appending `/.` makes this require search permission too.
Result<Descriptor> openRoot(const QString &root)
{
    Descriptor directory(
        ::open((QFile::encodeName(root) + "/.").constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (!directory.isOpen())
        return storeTrouble(rootFault(root));
    return directory;
}

/// An open directory and the name of a secret's file in it.
struct Place
{
    Descriptor directory;
    QByteArray name;
};

/// True if a path segment can't lead outside the root. The server checks the same rule, but the
/// agent doesn't rely on that.
bool isPlainSegment(const QString &segment)
{
    return !segment.isEmpty() && segment != "."_L1 && segment != ".."_L1 &&
           !segment.contains(QChar(0));
}

enum class Missing { IsAnError, IsMade };

/// Opens one directory at a time from the root and follows no link, so that no secret outside the
/// root is reachable. Returns NotFound if a directory is missing and must not be created.
Result<Place> placeOf(const QString &root, const Target &target, Missing missing)
{
    if (const auto known = checkOptionNames(u"file"_s, target.config); !known)
        return failure(known);
    QStringList segments = target.secretRef.split(u'/');
    for (const QString &segment : segments) {
        if (!isPlainSegment(segment))
            return failure(ErrorCode::InvalidValue,
                           u"The secret name must not contain “.”, “..” or empty path segments."_s);
    }
    const QString file = segments.takeLast();
    if (const QString fault = api::validateStoreName(u"file", target.secretRef); !fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    auto top = openRoot(root);
    if (!top)
        return failure(top);
    Place place{.directory = std::move(*top), .name = QFile::encodeName(file + u".json"_s)};
    for (const QString &segment : segments) {
        const QByteArray name = QFile::encodeName(segment);
        if (missing == Missing::IsMade &&
            ::mkdirat(place.directory.number(), name.constData(), 0700) != 0 && errno != EEXIST)
            return systemFailure(u"Could not create the secret's directory"_s);
        Descriptor next(::openat(place.directory.number(), name.constData(),
                                 O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW));
        if (!next.isOpen() && errno == ENOENT)
            return failure(ErrorCode::NotFound, u"The secret's directory does not exist."_s);
        if (!next.isOpen())
            return openFailure(place.directory.number(), name,
                               u"Could not open the secret's directory"_s);
        place.directory = std::move(next);
    }
    return place;
}

std::int64_t changeTimeOf(const struct stat &facts)
{
    return std::int64_t(facts.st_mtim.tv_sec) * 1'000'000'000 + facts.st_mtim.tv_nsec;
}

/// Returns a hash of the content, so bundles with the same bytes have the same version.
QString versionOf(const SecretBytes &content)
{
    return QString::fromLatin1(crypto::sha256(content.span()).toHex());
}

Result<StoredSecret> readAt(const Place &place)
{
    const Descriptor file(::openat(place.directory.number(), place.name.constData(),
                                   O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
    if (!file.isOpen() && errno == ENOENT)
        return StoredSecret{};
    struct stat facts = {};
    if (!file.isOpen() || ::fstat(file.number(), &facts) != 0)
        return openFailure(place.directory.number(), place.name,
                           u"Could not open the secret's file"_s);
    if (!S_ISREG(facts.st_mode) || facts.st_size > largestBundle)
        return failure(ErrorCode::InvalidValue,
                       u"The secret must be a regular file of at most 64 MiB."_s);
    SecretBytes content(static_cast<std::size_t>(facts.st_size));
    std::size_t have = 0;
    while (have < content.size()) {
        const ssize_t got = ::read(file.number(), content.data() + have, content.size() - have);
        if (got < 0 && errno == EINTR)
            continue;
        if (got <= 0)
            return systemFailure(u"Could not read the secret's file"_s);
        have += static_cast<std::size_t>(got);
    }
    QString version = versionOf(content);
    // Use the status change time, because `cp -p` and `mv` keep an old modification time.
    const core::Timestamp updatedAt{std::int64_t(facts.st_ctim.tv_sec) * 1'000'000 +
                                    facts.st_ctim.tv_nsec / 1000};
    return StoredSecret{.exists = true,
                        .content = std::move(content),
                        .version = version,
                        .shownVersion = QString::number(changeTimeOf(facts)),
                        .times = {.updatedAt = updatedAt}};
}

/// Serializes all writers of a root, in this and other processes. Gives up after `maxLockWait` or
/// when `stop` is requested, so that a lock held by someone else blocks neither the job nor the
/// agent's shutdown.
Result<Descriptor> lockRoot(const QString &root, const std::stop_token &stop)
{
    Descriptor lock(::open((QFile::encodeName(root) + '/' + lockName).constData(),
                           O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (!lock.isOpen())
        return writeTrouble(rootFault(root));
    const auto until = std::chrono::steady_clock::now() + maxLockWait;
    while (::flock(lock.number(), LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK && errno != EINTR)
            return systemFailure(u"Could not lock SB_FILE_ROOT"_s);
        if (std::chrono::steady_clock::now() > until || !client::pauseFor(lockPause, stop))
            return failure(ErrorCode::Unavailable, u"SB_FILE_ROOT is locked by another program."_s);
    }
    return lock;
}

bool writeAll(int descriptor, std::span<const unsigned char> content)
{
    while (!content.empty()) {
        const ssize_t written = ::write(descriptor, content.data(), content.size());
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return false;
        content = content.subspan(static_cast<std::size_t>(written));
    }
    return true;
}

/// Makes sure that the file's modification time is later than that of `before`, and returns it. A
/// file system's clock may not advance for several milliseconds.
std::optional<std::int64_t> setChangeTime(int file, const StoredSecret &before)
{
    struct stat facts = {};
    if (::fstat(file, &facts) != 0)
        return std::nullopt;
    const std::int64_t last = before.shownVersion.toLongLong();
    if (changeTimeOf(facts) > last)
        return changeTimeOf(facts);
    const std::int64_t next = last + 1;
    const std::array<timespec, 2> times{
        timespec{.tv_sec = 0, .tv_nsec = UTIME_OMIT},
        timespec{.tv_sec = next / 1'000'000'000, .tv_nsec = next % 1'000'000'000}};
    return ::futimens(file, times.data()) == 0 ? std::optional(next) : std::nullopt;
}

/// Syncs a directory after a file in it was renamed. The rename has already taken effect, so an
/// error is reported as a possible write.
WriteStep<void> syncRenamed(int directory)
{
    if (::fsync(directory) == 0)
        return {};
    return maybeWritten(
        failure(ErrorCode::Unavailable, u"Could not sync the secret's file to disk: "_s +
                                            QString::fromUtf8(std::strerror(errno)) + u'.'));
}

WriteResult replaceAt(const Target &target, const Place &place, const StoredSecret &before,
                      const SecretBytes &content)
{
    std::optional<std::int64_t> changed;
    const int directory = place.directory.number();
    // A fixed temporary name is safe, because the lock excludes other writers. Any file left behind
    // by a killed writer is replaced.
    const QByteArray beside = "." + place.name + ".new";
    ::unlinkat(directory, beside.constData(), 0);
    {
        const Descriptor file(::openat(directory, beside.constData(),
                                       O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600));
        if (!file.isOpen())
            return notWritten(systemFailure(u"Could not create the secret's file"_s));
        if (!keepReaders(file.number(), directory, place.name)) {
            const core::Failure why =
                errno == EPERM ? failure(ErrorCode::InvalidValue,
                                         u"Could not preserve the file's owner and mode, so an "
                                         u"application might lose read access. Make the agent's "
                                         u"user the file's owner, and assign the file to a group "
                                         u"that includes both the agent and the application."_s)
                               : systemFailure(u"Could not preserve the file's owner and mode"_s);
            ::unlinkat(directory, beside.constData(), 0);
            return notWritten(why);
        }
        if (writeAll(file.number(), content.span()))
            changed = setChangeTime(file.number(), before);
        if (!changed || ::fsync(file.number()) != 0) {
            const core::Failure why = systemFailure(u"Could not write the secret's file"_s);
            ::unlinkat(directory, beside.constData(), 0);
            return notWritten(why);
        }
    }
    if (!maySend(target)) {
        ::unlinkat(directory, beside.constData(), 0);
        return notWritten(claimEnded());
    }
    if (::renameat(directory, beside.constData(), directory, place.name.constData()) != 0)
        return lostOrRefused(systemFailure(u"Could not replace the secret's file"_s));
    if (const auto synced = syncRenamed(directory); !synced)
        return WriteFailure(synced.error());
    return Written{.version = QString::number(*changed)};
}

QByteArray deletedNameOf(const Target &target)
{
    return ".deleted-" + core::toText(target.deleteRequestId).toLatin1();
}

/// Returns the `shownVersion` of a file, or an empty string if there is no regular file with this
/// name.
Result<QString> shownVersionAt(int directory, const QByteArray &name)
{
    struct stat facts = {};
    if (::fstatat(directory, name.constData(), &facts, AT_SYMLINK_NOFOLLOW) != 0 && errno != ENOENT)
        return systemFailure(u"Could not inspect the secret's file"_s);
    return S_ISREG(facts.st_mode) ? QString::number(changeTimeOf(facts)) : QString();
}

/// Renames a file without ever replacing an existing one. On failure, returns false and sets errno.
bool renameToFreeName(int directory, const QByteArray &from, const QByteArray &to)
{
    if (::renameat2(directory, from.constData(), directory, to.constData(), RENAME_NOREPLACE) == 0)
        return true;
    if (errno != EINVAL && errno != ENOSYS)
        return false;
    // NFS doesn't support RENAME_NOREPLACE, so check first and then rename. Only the root's lock
    // keeps other writers out between the two calls.
    struct stat facts = {};
    if (::fstatat(directory, to.constData(), &facts, AT_SYMLINK_NOFOLLOW) == 0)
        errno = EEXIST;
    return errno == ENOENT &&
           ::renameat(directory, from.constData(), directory, to.constData()) == 0;
}

enum class FileMove { Delete, Restore };

/// Renames a secret's file to its deleted name or back, provided that its `shownVersion` equals
/// `version`.
WriteStep<void> moveSecret(const QString &root, const Target &target, FileMove move,
                           const QString &version, const std::stop_token &stop)
{
    const auto place = placeOf(root, target, Missing::IsAnError);
    if (!place)
        return notWritten(failure(place));
    const auto lock = lockRoot(root, stop);
    if (!lock)
        return notWritten(failure(lock));
    const int directory = place->directory.number();
    const QByteArray from = move == FileMove::Delete ? place->name : deletedNameOf(target);
    const QByteArray to = move == FileMove::Delete ? deletedNameOf(target) : place->name;
    const auto found = shownVersionAt(directory, from);
    if (!found || *found != version)
        return notWritten(found ? changedMeanwhile() : failure(found));
    if (!maySend(target))
        return notWritten(claimEnded());
    if (!renameToFreeName(directory, from, to)) {
        if (errno == EEXIST)
            return notWritten(
                failure(ErrorCode::InvalidValue,
                        u"The file %1 already exists, and the agent will not overwrite it."_s.arg(
                            core::quoted(QFile::decodeName(to)))));
        return lostOrRefused(
            systemFailure(u"Could not rename the secret's file within its directory"_s));
    }
    // A program that ignores the lock may have written the file just before the rename. If so, move
    // it back.
    if (move == FileMove::Delete && shownVersionAt(directory, to).value_or(version) != version &&
        renameToFreeName(directory, to, from))
        return notWritten(changedMeanwhile());
    return syncRenamed(directory);
}

/// Checks that a file can be created in the root and synced to disk.
Result<void> tryRoot(const QString &root)
{
    const auto directory = openRoot(root);
    if (!directory)
        return failure(directory);
    const Descriptor lock(
        ::openat(directory->number(), lockName, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (!lock.isOpen())
        return writeTrouble(rootFault(root));
    // Don't use O_EXCL, because another agent with the same root may use this file at the same
    // time.
    constexpr const char *name = ".trial";
    const Descriptor trial(
        ::openat(directory->number(), name, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (!trial.isOpen())
        return writeTrouble(rootFault(root));
    const std::vector<unsigned char> content(trialBytes);
    Result<void> tried;
    if (!writeAll(trial.number(), content) || ::fsync(trial.number()) != 0)
        tried = writeTrouble(rootFault(root));
    ::unlinkat(directory->number(), name, 0);
    return tried;
}

} // namespace

Result<StoredSecret> FileProvider::read(const Target &target, const std::stop_token &)
{
    const auto place = placeOf(m_root, target, Missing::IsAnError);
    if (!place && place.error().code == ErrorCode::NotFound)
        return StoredSecret{};
    if (!place)
        return failure(place);
    auto stored = readAt(*place);
    if (!stored || stored->exists || target.deleteRequestId.isNull())
        return stored;
    const auto kept = shownVersionAt(place->directory.number(), deletedNameOf(target));
    if (!kept)
        return failure(kept);
    if (!kept->isEmpty())
        stored->kept =
            KeptVersion{.version = *kept, .fileName = QFile::decodeName(deletedNameOf(target))};
    return stored;
}

WriteStep<void> FileProvider::remove(const Target &target, const StoredSecret &before,
                                     const std::stop_token &stop)
{
    return moveSecret(m_root, target, FileMove::Delete, before.shownVersion, stop);
}

WriteStep<void> FileProvider::restore(const Target &target, const StoredSecret &deleted,
                                      const std::stop_token &stop)
{
    return moveSecret(m_root, target, FileMove::Restore, deleted.kept.value().version, stop);
}

Result<void> FileProvider::probe(const std::stop_token &)
{
    const auto root = openRoot(m_root);
    return root ? Result<void>() : failure(root);
}

Result<void> FileProvider::probeWriting(const std::stop_token &)
{
    return tryRoot(m_root);
}

WriteResult FileProvider::write(const Target &target, const StoredSecret &before,
                                const SecretBytes &content, const std::stop_token &stop)
{
    if (content.size() > std::size_t{largestBundle})
        return notWritten(failure(
            ErrorCode::InvalidValue,
            u"The secret would exceed the agent's read limit of 64 MiB, including all its keys."_s));
    auto written = replace(target, before, content, stop);
    const bool isFinal = !written && written.error().code == ErrorCode::InvalidValue;
    if (!isFinal)
        return written;
    // The error may affect just this secret or the whole root, or may have cleared by now. Test the
    // root, then try once more.
    if (auto root = tryRoot(m_root); !root)
        return notWritten(failure(root));
    return replace(target, before, content, stop);
}

WriteResult FileProvider::replace(const Target &target, const StoredSecret &before,
                                  const SecretBytes &content, const std::stop_token &stop) const
{
    const auto place = placeOf(m_root, target, Missing::IsMade);
    if (!place)
        return notWritten(failure(place));
    const auto lock = lockRoot(m_root, stop);
    if (!lock)
        return notWritten(failure(lock));
    if (stop.stop_requested())
        return notWritten(failure(ErrorCode::Unavailable, u"stopped"_s));
    const auto now = readAt(*place);
    if (!now)
        return notWritten(failure(now));
    if (now->exists != before.exists || now->version != before.version)
        return notWritten(changedMeanwhile());
    return replaceAt(target, *place, *now, content);
}

} // namespace sb::agent
