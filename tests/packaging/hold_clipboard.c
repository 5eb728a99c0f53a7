// Pastes the text of Windows's clipboard as one line. Then it keeps the clipboard open until its
// input ends.

#include <stdio.h>
#include <windows.h>

int main(void)
{
    const HWND window = CreateWindowA("STATIC", "", 0, 0, 0, 0, 0, HWND_MESSAGE, NULL, NULL, NULL);
    while (!OpenClipboard(window))
        Sleep(50);
    const HANDLE text = GetClipboardData(CF_UNICODETEXT);
    char line[1024] = "";
    if (text)
        WideCharToMultiByte(CP_UTF8, 0, GlobalLock(text), -1, line, sizeof line, NULL, NULL);
    puts(line);
    fflush(stdout);
    getchar();
    return !CloseClipboard();
}
