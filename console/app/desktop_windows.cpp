#include "console/app/desktop.h"

#include <QWinEventNotifier>
#include <qt_windows.h>

namespace sb::console {

namespace {

constexpr wchar_t themeKey[] = LR"(Software\Microsoft\Windows\CurrentVersion\Themes\Personalize)";

} // namespace

bool findDisplay(int /*argc*/, char * /*argv*/[])
{
    return true;
}

void report(std::FILE *stream, const QString &line)
{
    // A GUI program has no standard streams unless its caller redirected them.
    const HANDLE handle = ::GetStdHandle(stream == stdout ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE);
    if (::GetFileType(handle) != FILE_TYPE_UNKNOWN)
        std::fprintf(stream, "%s\n", qUtf8Printable(line));
    else
        ::MessageBoxW(nullptr, line.toStdWString().c_str(), L"Secret Broker",
                      stream == stdout ? MB_ICONINFORMATION : MB_ICONERROR);
}

void yieldFocus()
{
    ::AllowSetForegroundWindow(ASFW_ANY);
}

std::optional<bool> isDesktopDark()
{
    DWORD isLight = 0;
    DWORD size = sizeof isLight;
    if (::RegGetValueW(HKEY_CURRENT_USER, themeKey, L"AppsUseLightTheme", RRF_RT_REG_DWORD, nullptr,
                       &isLight, &size) != ERROR_SUCCESS)
        return std::nullopt;
    return isLight == 0;
}

void watchDesktopTheme(QObject *context, const std::function<void()> &onChange)
{
    HKEY key = nullptr;
    // If the key is missing, this version of Windows has no dark theme.
    if (::RegOpenKeyExW(HKEY_CURRENT_USER, themeKey, 0, KEY_NOTIFY, &key) != ERROR_SUCCESS)
        return;
    const HANDLE changed = ::CreateEventW(nullptr, FALSE, FALSE, nullptr);
    const auto awaitChange = [key, changed] {
        ::RegNotifyChangeKeyValue(key, FALSE, REG_NOTIFY_CHANGE_LAST_SET, changed, TRUE);
    };
    auto *notifier = new QWinEventNotifier(changed, context);
    QObject::connect(notifier, &QWinEventNotifier::activated, context, [awaitChange, onChange] {
        awaitChange();
        onChange();
    });
    QObject::connect(notifier, &QObject::destroyed, [key, changed] {
        ::RegCloseKey(key);
        ::CloseHandle(changed);
    });
    awaitChange();
}

} // namespace sb::console
