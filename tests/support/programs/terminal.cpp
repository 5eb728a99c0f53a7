#include "tests/support/programs/terminal.h"

#include <csignal>
#include <poll.h>
#include <pty.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>
#include <vector>

#include <QDeadlineTimer>
#include <QEventLoop>
#include <QFile>
#include <QRegularExpression>
#include <QSocketNotifier>
#include <QTimer>

namespace sb::test {

namespace {

/// Returns arguments for execve. The pointers are valid as long as `texts`.
std::vector<char *> pointersTo(std::vector<QByteArray> &texts)
{
    std::vector<char *> pointers;
    for (QByteArray &text : texts)
        pointers.push_back(text.data());
    pointers.push_back(nullptr);
    return pointers;
}

} // namespace

Terminal::Terminal(const QString &program, const QStringList &arguments,
                   const QProcessEnvironment &environment, unsigned short columns)
{
    std::vector<QByteArray> words{QFile::encodeName(program)};
    for (const QString &argument : arguments)
        words.push_back(argument.toUtf8());
    std::vector<QByteArray> settings;
    for (const QString &setting : environment.toStringList())
        settings.push_back(setting.toUtf8());
    const std::vector<char *> argv = pointersTo(words);
    const std::vector<char *> envp = pointersTo(settings);
    const winsize window{.ws_row = 24, .ws_col = columns, .ws_xpixel = 0, .ws_ypixel = 0};
    m_pid = ::forkpty(&m_terminal, nullptr, nullptr, &window);
    if (m_pid < 0)
        qFatal("no terminal");
    if (m_pid == 0) {
        ::execve(argv[0], argv.data(), envp.data());
        ::_exit(127);
    }
}

Terminal::~Terminal()
{
    if (m_pid > 0) {
        ::kill(m_pid, SIGKILL);
        ::waitpid(m_pid, nullptr, 0);
    }
    ::close(m_terminal);
}

void Terminal::type(const QByteArray &text) const
{
    if (::write(m_terminal, text.constData(), static_cast<std::size_t>(text.size())) != text.size())
        qFatal("the terminal takes nothing");
}

bool Terminal::hasEcho() const
{
    termios modes = {};
    return ::tcgetattr(m_terminal, &modes) == 0 && (modes.c_lflag & ECHO) != 0;
}

QStringList Terminal::lines() const
{
    return QString::fromUtf8(m_shown).remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
}

QStringList Terminal::rows() const
{
    return QString::fromUtf8(m_written).remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
}

bool Terminal::read(int milliseconds)
{
    // A server in the test's own process answers only while an event loop runs.
    QEventLoop loop;
    const QSocketNotifier notifier(m_terminal, QSocketNotifier::Read);
    QObject::connect(&notifier, &QSocketNotifier::activated, &loop, &QEventLoop::quit);
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
    pollfd ready{.fd = m_terminal, .events = POLLIN, .revents = 0};
    if (::poll(&ready, 1, 0) <= 0)
        return true;
    char bytes[4096];
    // read() fails with EIO after the program has closed the terminal.
    const ssize_t got = ::read(m_terminal, bytes, sizeof bytes);
    if (got <= 0)
        return false;
    m_written.append(bytes, got);
    // Latin-1 keeps every byte, also half of a character.
    static const QRegularExpression fold(QStringLiteral("\r\n {7}(?=[^ ])"));
    m_shown = QString::fromLatin1(m_written).replace(fold, QStringLiteral(" ")).toLatin1();
    return true;
}

bool Terminal::has(const QByteArray &text, int milliseconds)
{
    const QDeadlineTimer deadline(milliseconds);
    while (!m_shown.contains(text) && !deadline.hasExpired()) {
        if (!read(100))
            break;
    }
    return m_shown.contains(text);
}

bool Terminal::hasNext(const QByteArray &text, int milliseconds)
{
    const QDeadlineTimer deadline(milliseconds);
    qsizetype at = -1;
    while ((at = m_shown.indexOf(text, m_found)) < 0 && !deadline.hasExpired()) {
        if (!read(100))
            break;
    }
    if (at >= 0)
        m_found = at + text.size();
    return at >= 0;
}

int Terminal::exitCode(int milliseconds)
{
    const QDeadlineTimer deadline(milliseconds);
    while (!deadline.hasExpired() && read(100)) {
    }
    int status = 0;
    while (::waitpid(m_pid, &status, WNOHANG) == 0) {
        if (deadline.hasExpired())
            return -1;
        ::usleep(10'000);
    }
    m_pid = -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

} // namespace sb::test
