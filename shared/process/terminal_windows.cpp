#include "shared/core/secret_bytes.h"
#include "shared/process/terminal.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <io.h>

#include <QDeadlineTimer>
#include <qt_windows.h>

namespace sb::process {

using core::SecretBytes;

namespace {

HANDLE handleOf(int descriptor)
{
    return reinterpret_cast<HANDLE>(::_get_osfhandle(descriptor));
}

/// Input that we have taken from the console, but that the program hasn't read yet.
struct Unread
{
    SecretBytes bytes;
    std::size_t taken = 0;
};

Unread &unread()
{
    static Unread only;
    return only;
}

/// Waits for a line or for keys. The result is empty at the end of the input.
std::optional<SecretBytes> readConsole(HANDLE console)
{
    // The console's own maximum line length, which is above the limit of promptSecret().
    constexpr DWORD most = 8192;
    SecretBytes room((most + 1) * sizeof(wchar_t));
    auto *text = reinterpret_cast<wchar_t *>(room.data());
    DWORD size = 0;
    if (!::ReadConsoleW(console, text, most, &size, nullptr))
        return std::nullopt;
    // When reading single keys, the two halves of a surrogate pair, such as an emoji, may arrive
    // separately.
    if (DWORD more = 0; size > 0 && IS_HIGH_SURROGATE(text[size - 1]) &&
                        ::ReadConsoleW(console, text + size, 1, &more, nullptr))
        size += more;
    constexpr wchar_t controlZ = 0x1a;
    if (size == 0 || text[0] == controlZ)
        return SecretBytes();
    if (size > 1 && text[size - 2] == L'\r' && text[size - 1] == L'\n')
        text[--size - 1] = L'\n';
    SecretBytes utf8(std::size_t{size} * 3);
    const int bytes = ::WideCharToMultiByte(CP_UTF8, 0, text, static_cast<int>(size),
                                            reinterpret_cast<char *>(utf8.data()),
                                            static_cast<int>(utf8.size()), nullptr, nullptr);
    return SecretBytes::copyOf(utf8.span().first(static_cast<std::size_t>(bytes)));
}

} // namespace

/// We don't use _isatty(), because it's also true for NUL.
bool isTerminal(int descriptor)
{
    DWORD modes = 0;
    return ::GetConsoleMode(handleOf(descriptor), &modes) != 0;
}

TerminalSize terminalSize(int terminal)
{
    CONSOLE_SCREEN_BUFFER_INFO screen = {};
    if (!::GetConsoleScreenBufferInfo(handleOf(terminal), &screen))
        return {};
    return {.columns = screen.srWindow.Right - screen.srWindow.Left + 1,
            .rows = screen.srWindow.Bottom - screen.srWindow.Top + 1};
}

int openTerminal()
{
    return ::_open("CONIN$", _O_RDWR | _O_BINARY | _O_NOINHERIT);
}

/// Ignores `terminal`, because a console's output has a separate handle.
bool writeToTerminal(int /*terminal*/, QByteArrayView text)
{
    const int screen = ::_open("CONOUT$", _O_RDWR | _O_BINARY | _O_NOINHERIT);
    if (screen < 0)
        return false;
    const std::wstring wide = QString::fromUtf8(text).toStdWString();
    DWORD written = 0;
    const bool isWritten = ::WriteConsoleW(handleOf(screen), wide.data(),
                                           static_cast<DWORD>(wide.size()), &written, nullptr) != 0;
    ::_close(screen);
    return isWritten;
}

std::optional<std::size_t> readSome(int descriptor, std::span<unsigned char> room)
{
    if (!isTerminal(descriptor)) {
        const int got = ::_read(descriptor, room.data(), static_cast<unsigned>(room.size()));
        return got < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(got));
    }
    auto &[bytes, taken] = unread();
    if (bytes.isEmpty()) {
        auto typed = readConsole(handleOf(descriptor));
        if (!typed) {
            errno = EIO;
            return std::nullopt;
        }
        bytes = std::move(*typed);
    }
    const std::size_t count = std::min(room.size(), bytes.size() - taken);
    std::copy_n(bytes.data() + taken, count, room.data());
    taken += count;
    if (taken == bytes.size())
        unread() = {};
    return count;
}

bool isKeyWaiting(int terminal, int milliseconds)
{
    if (!unread().bytes.isEmpty())
        return true;
    const HANDLE console = handleOf(terminal);
    const QDeadlineTimer end(milliseconds);
    while (::WaitForSingleObject(console, static_cast<DWORD>(end.remainingTime())) ==
           WAIT_OBJECT_0) {
        INPUT_RECORD next = {};
        DWORD count = 0;
        if (!::PeekConsoleInputW(console, &next, 1, &count) || count == 0)
            return false;
        const KEY_EVENT_RECORD &key = next.Event.KeyEvent;
        if (next.EventType == KEY_EVENT && key.bKeyDown && key.uChar.UnicodeChar != 0)
            return true;
        // Discard other events, such as key releases, focus changes and mouse input.
        ::ReadConsoleInputW(console, &next, 1, &count);
    }
    return false;
}

bool hasMoreLines(int terminal)
{
    constexpr int pasteTime = 100;
    return isKeyWaiting(terminal, pasteTime);
}

void discardInput(int terminal)
{
    unread() = {};
    ::FlushConsoleInputBuffer(handleOf(terminal));
}

} // namespace sb::process
