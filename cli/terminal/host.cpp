#include "cli/terminal/host.h"

#include "shared/codec/file_text.h"
#include "shared/core/system.h"
#include "shared/core/utf8_locale.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <cwchar>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QSocketNotifier>

namespace sb::cli {

using namespace Qt::StringLiterals;

void prepareProcess()
{
    core::chooseUtf8();
    // Use Qt's own event loop, because GLib's doesn't report that the other side closed a socket.
    qputenv("QT_NO_GLIB", "1");
    // Ignore SIGPIPE, or a closed pipe would end the program in the middle of its work.
    std::signal(SIGPIPE, SIG_IGN);
}

/// Decodes `argv` directly, because QCoreApplication::arguments() drops a leading U+FEFF from
/// arguments.
QStringList wordsOf(int argc, char *argv[])
{
    QStringList words;
    for (int at = 1; at < argc; ++at)
        words.append(codec::textFromUtf8(argv[at]));
    return words;
}

bool writeUnbuffered(QByteArrayView bytes)
{
    while (!bytes.isEmpty()) {
        const ssize_t count =
            ::write(STDOUT_FILENO, bytes.data(), static_cast<std::size_t>(bytes.size()));
        if (count < 0 && errno == EINTR)
            continue;
        // A non-blocking pipe is full, so wait until it has room.
        if (count < 0 && errno == EAGAIN) {
            pollfd room{.fd = STDOUT_FILENO, .events = POLLOUT, .revents = 0};
            (void)::poll(&room, 1, -1);
            continue;
        }
        if (count <= 0)
            return false;
        bytes = bytes.sliced(count);
    }
    return true;
}

bool isReaderGone()
{
    constexpr int readerTime = 30;
    pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
    return ::isatty(STDOUT_FILENO) == 0 && ::poll(&output, 1, readerTime) > 0;
}

std::unique_ptr<QObject> watchReader(const std::function<void()> &onReaderGone)
{
    // Don't watch on macOS. It can also signal this event for a file or a terminal, which would
    // make us stop the output early.
    if (core::isMacOs)
        return nullptr;
    auto reader = std::make_unique<QSocketNotifier>(STDOUT_FILENO, QSocketNotifier::Exception);
    QObject::connect(reader.get(), &QSocketNotifier::activated, reader.get(), onReaderGone);
    return reader;
}

/// The C library only knows the characters in its Unicode version. We assume one cell for newer
/// ones, as most terminals do.
int cellsOfCharacter(char32_t character)
{
    const int cells = ::wcwidth(static_cast<wchar_t>(character));
    return cells < 0 ? 1 : cells;
}

int openForReading(const QString &path)
{
    return ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC);
}

QString usualLoginDirectory()
{
    return QDir::tempPath() + u"/secret-broker-%1"_s.arg(::getuid());
}

/// Also checks the owner and mode, because in a shared directory, another user may have created
/// this path first.
core::Result<void> prepareLoginDirectory(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    struct stat facts = {};
    if (::mkdir(name.constData(), 0700) != 0 && errno != EEXIST)
        return core::failure(
            core::ErrorCode::Unavailable,
            u"Cannot save your login because %1 could not be created: %2. XDG_RUNTIME_DIR must "
            u"point to an existing directory or be unset."_s.arg(
                path, QString::fromUtf8(std::strerror(errno))));
    if (::lstat(name.constData(), &facts) != 0 || !S_ISDIR(facts.st_mode) ||
        facts.st_uid != ::geteuid() || (facts.st_mode & 077) != 0)
        return core::failure(core::ErrorCode::Forbidden,
                             u"%1 must be a directory that you own, with mode 0700."_s.arg(path));
    return {};
}

bool hasDesktop()
{
    if (core::isMacOs)
        return !qEnvironmentVariableIsSet("SSH_CONNECTION");
    return qEnvironmentVariableIsSet("DISPLAY") || qEnvironmentVariableIsSet("WAYLAND_DISPLAY") ||
           qEnvironmentVariableIsSet("BROWSER");
}

bool openInBrowser(const QString &address)
{
    return QProcess::startDetached(core::isMacOs ? u"/usr/bin/open"_s : u"xdg-open"_s, {address});
}

} // namespace sb::cli
