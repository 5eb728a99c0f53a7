#include "cli/terminal/host.h"
#include "shared/core/private_file.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <io.h>

#include <QCoreApplication>
#include <QStandardPaths>
#include <qt_windows.h>
// This must be included after the header above.
#include <shellapi.h>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// The console's original settings. We restore them on exit, because the shell keeps using the
/// console.
struct ConsoleSettings
{
    HANDLE screen = ::GetStdHandle(STD_OUTPUT_HANDLE);
    UINT codePage = ::GetConsoleOutputCP();
    DWORD modes = 0;
    bool isScreen = ::GetConsoleMode(screen, &modes) != 0;
};

const ConsoleSettings before;

/// Returns FALSE, so Ctrl+C still ends the program.
BOOL WINAPI restoreConsole(DWORD /*event*/)
{
    ::SetConsoleOutputCP(before.codePage);
    if (before.isScreen)
        ::SetConsoleMode(before.screen, before.modes);
    return FALSE;
}

} // namespace

void prepareProcess()
{
    // Use binary mode. Otherwise the C library would translate line breaks in values, and treat
    // byte 26 as the end of the input.
    for (std::FILE *stream : {stdin, stdout, stderr})
        ::_setmode(::_fileno(stream), _O_BINARY);
    ::SetConsoleOutputCP(CP_UTF8);
    if (before.isScreen)
        ::SetConsoleMode(before.screen, before.modes | ENABLE_PROCESSED_OUTPUT |
                                            ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    ::SetConsoleCtrlHandler(restoreConsole, TRUE);
    std::atexit([] { restoreConsole(0); });
}

/// Uses Qt's UTF-16 command line, because `argv` may have lost characters.
QStringList wordsOf(int /*argc*/, char * /*argv*/[])
{
    return QCoreApplication::arguments().mid(1);
}

bool writeUnbuffered(QByteArrayView bytes)
{
    while (!bytes.isEmpty()) {
        const int count =
            ::_write(::_fileno(stdout), bytes.data(), static_cast<unsigned>(bytes.size()));
        if (count <= 0)
            return false;
        bytes = bytes.sliced(count);
    }
    return true;
}

bool isReaderGone()
{
    return false;
}

std::unique_ptr<QObject> watchReader(const std::function<void()> & /*onReaderGone*/)
{
    return nullptr;
}

/// Windows has no wcwidth(). These are the large blocks of wide characters: Chinese, Japanese,
/// Korean and emoji.
int cellsOfCharacter(char32_t character)
{
    const QChar::Category category = QChar::category(character);
    if (category == QChar::Mark_NonSpacing || category == QChar::Mark_Enclosing ||
        category == QChar::Other_Format)
        return 0;
    constexpr std::pair<char32_t, char32_t> wide[] = {
        {0x1100, 0x115f},   {0x2e80, 0xa4cf},   {0xac00, 0xd7a3},  {0xf900, 0xfaff},
        {0xfe30, 0xfe6f},   {0xff01, 0xff60},   {0xffe0, 0xffe6},  {0x1f300, 0x1f64f},
        {0x1f680, 0x1f6ff}, {0x1f900, 0x1faff}, {0x20000, 0x3fffd}};
    const auto holds = [character](const auto &block) {
        return block.first <= character && character <= block.second;
    };
    return std::ranges::any_of(wide, holds) ? 2 : 1;
}

int openForReading(const QString &path)
{
    return ::_wopen(path.toStdWString().c_str(), _O_RDONLY | _O_BINARY | _O_NOINHERIT);
}

/// Uses %LOCALAPPDATA%, which doesn't roam to other machines.
QString usualLoginDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
           u"/secret-broker-logins"_s;
}

core::Result<void> prepareLoginDirectory(const QString &path)
{
    return core::makePrivateDirectory(path);
}

bool hasDesktop()
{
    return !qEnvironmentVariableIsSet("SSH_CONNECTION");
}

bool openInBrowser(const QString &address)
{
    constexpr std::intptr_t lastError = 32;
    return reinterpret_cast<std::intptr_t>(::ShellExecuteW(nullptr, L"open",
                                                           address.toStdWString().c_str(), nullptr,
                                                           nullptr, SW_SHOWNORMAL)) > lastError;
}

} // namespace sb::cli
