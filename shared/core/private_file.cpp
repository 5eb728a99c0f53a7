#include "shared/core/private_file.h"

#include "shared/core/system.h"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>

namespace sb::core {

using namespace Qt::StringLiterals;

namespace {

/// Group read access is allowed. Kubernetes (fsGroup), systemd credentials and Vault Agent use it
/// to hand secrets to a service that does not own the file. On macOS it is refused, because all
/// users share the group "staff".
constexpr mode_t forbiddenModeBits = S_IRWXO | S_IWGRP | S_IXGRP | (isMacOs ? S_IRGRP : 0);

Failure systemFailure(const QString &what, const QString &path)
{
    return failure(
        ErrorCode::Unavailable,
        u"%1 could not be %2: %3."_s.arg(path, what, QString::fromUtf8(std::strerror(errno))));
}

Failure tooOpen(const QString &path)
{
    QString why = u"%1 can be read or changed by other users. Run “chmod 600” on it."_s.arg(path);
    // In a pod, files from a ConfigMap or Secret are read-only, so chmod won't help.
    if (!qEnvironmentVariableIsEmpty("KUBERNETES_SERVICE_HOST"))
        why += u" If it comes from a ConfigMap or Secret, set “defaultMode: 0440” on its volume "
               u"and an “fsGroup” on the pod."_s;
    return failure(ErrorCode::Forbidden, why);
}

class Descriptor
{
public:
    explicit Descriptor(int number) : m_number(number) {}

    Descriptor(const Descriptor &) = delete;
    Descriptor &operator=(const Descriptor &) = delete;

    ~Descriptor()
    {
        if (m_number >= 0)
            ::close(m_number);
    }

    [[nodiscard]] int number() const { return m_number; }

private:
    int m_number;
};

bool writeAll(int descriptor, QByteArrayView content)
{
    while (!content.isEmpty()) {
        const ssize_t written =
            ::write(descriptor, content.data(), static_cast<std::size_t>(content.size()));
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return false;
        content = content.sliced(written);
    }
    return true;
}

/// Fills the file with random bytes, which take up their full size even if the file system
/// compresses data. We can't use posix_fallocate(), because macOS lacks it.
bool writeFiller(int descriptor, qint64 bytes)
{
    std::vector<quint32> words(static_cast<std::size_t>(bytes) / sizeof(quint32) + 1);
    QRandomGenerator::global()->generate(words.begin(), words.end());
    return writeAll(descriptor, {reinterpret_cast<const char *>(words.data()), bytes}) &&
           syncToDisk(descriptor);
}

/// Checks that `path` is absent or is a regular file that the current user owns. Root may replace
/// anyone's file. We never replace a device, pipe or link, such as /dev/stdout, because other
/// programs rely on it.
Result<void> checkReplaceable(const QString &path)
{
    struct stat facts = {};
    if (::lstat(QFile::encodeName(path).constData(), &facts) != 0)
        return errno == ENOENT ? Result<void>() : systemFailure(u"created"_s, path);
    if (!S_ISREG(facts.st_mode))
        return failure(ErrorCode::Unavailable, u"%1 is not a regular file."_s.arg(path));
    const uid_t user = ::geteuid();
    if (facts.st_uid != user && user != 0)
        return failure(ErrorCode::Unavailable, u"%1 is owned by another user."_s.arg(path));
    return {};
}

QByteArray temporaryNameFor(const QString &path)
{
    return QFile::encodeName(path) + ".new." + QByteArray::number(::getpid());
}

/// Opens a new file for writing, after removing a leftover of the same name.
int makeFile(const QByteArray &name)
{
    ::unlink(name.constData());
    return ::open(name.constData(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
}

/// Reads up to 1 MiB. The buffer never grows, because that would leave a copy in memory.
Result<SecretBytes> readPipe(int descriptor, const QString &path)
{
    constexpr std::size_t most = 1024 * 1024;
    SecretBytes room(most + 1);
    std::size_t size = 0;
    while (size < room.size()) {
        const ssize_t got = ::read(descriptor, room.data() + size, room.size() - size);
        if (got == 0)
            return SecretBytes::copyOf(room.span().first(size));
        if (got > 0) {
            size += static_cast<std::size_t>(got);
            continue;
        }
        // Wait for more data if the writer hasn't finished yet.
        pollfd pipe{.fd = descriptor, .events = POLLIN, .revents = 0};
        if (errno == EAGAIN)
            (void)::poll(&pipe, 1, -1);
        else if (errno != EINTR)
            return systemFailure(u"read"_s, path);
    }
    return failure(ErrorCode::Unavailable, u"%1 is larger than 1 MiB."_s.arg(path));
}

} // namespace

Result<void> probePrivateFile(const QString &path, qint64 bytes)
{
    if (auto replaceable = checkReplaceable(path); !replaceable)
        return replaceable;
    const QByteArray beside = temporaryNameFor(path);
    const Descriptor file(makeFile(beside));
    if (file.number() < 0)
        return systemFailure(u"created"_s, path);
    ::unlink(beside.constData());
    if (bytes > 0 && !writeFiller(file.number(), bytes))
        return systemFailure(u"stored"_s, path);
    return {};
}

Result<void> writePrivateFile(const QString &path, QByteArrayView content)
{
    if (auto replaceable = checkReplaceable(path); !replaceable)
        return replaceable;
    const QByteArray target = QFile::encodeName(path);
    const QByteArray beside = temporaryNameFor(path);
    {
        const Descriptor file(makeFile(beside));
        if (file.number() < 0)
            return systemFailure(u"created"_s, path);
        if (!writeAll(file.number(), content) || !syncToDisk(file.number())) {
            const Failure why = systemFailure(u"written"_s, path);
            ::unlink(beside.constData());
            return why;
        }
    }
    if (::rename(beside.constData(), target.constData()) != 0) {
        const Failure why = systemFailure(u"replaced"_s, path);
        ::unlink(beside.constData());
        return why;
    }
    // Sync the directory too, so that the new entry survives a power failure.
    const QByteArray directory = QFile::encodeName(QFileInfo(path).absolutePath());
    const Descriptor parent(::open(directory.constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (parent.number() < 0 || !syncToDisk(parent.number()))
        return systemFailure(u"synced to disk"_s, path);
    return {};
}

Result<SecretBytes> readPrivateFile(const QString &path)
{
    // O_NONBLOCK: a named pipe would otherwise wait for a writer, which may never come.
    const Descriptor file(
        ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK));
    if (file.number() < 0 && errno == ENOENT)
        return failure(ErrorCode::NotFound, u"The file %1 does not exist."_s.arg(path));
    struct stat facts = {};
    if (file.number() < 0 || ::fstat(file.number(), &facts) != 0)
        return systemFailure(u"read"_s, path);
    if (!S_ISREG(facts.st_mode) && !S_ISFIFO(facts.st_mode))
        return failure(ErrorCode::Unavailable, u"%1 is not a file."_s.arg(path));
    // macOS reports mode 0660 for an anonymous pipe, although no other user can open it.
    const bool isAnonymousPipe = isMacOs && S_ISFIFO(facts.st_mode) && facts.st_nlink == 0;
    if (!isAnonymousPipe && (facts.st_mode & forbiddenModeBits) != 0)
        return tooOpen(path);
    if (S_ISFIFO(facts.st_mode))
        return readPipe(file.number(), path);
    SecretBytes content(static_cast<std::size_t>(facts.st_size));
    std::size_t have = 0;
    while (have < content.size()) {
        const ssize_t got = ::read(file.number(), content.data() + have, content.size() - have);
        if (got < 0 && errno == EINTR)
            continue;
        if (got <= 0)
            return systemFailure(u"read"_s, path);
        have += static_cast<std::size_t>(got);
    }
    return content;
}

Result<void> makePrivateDirectory(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    if (::mkdir(name.constData(), 0700) != 0 && errno != EEXIST)
        return systemFailure(u"created"_s, path);
    const Descriptor directory(::open(name.constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (directory.number() < 0)
        return systemFailure(u"opened"_s, path);
    if (::fchmod(directory.number(), 0700) != 0)
        return systemFailure(u"protected"_s, path);
    return {};
}

} // namespace sb::core
