// Part of each test program. It removes the variables of scripts/shell-settings before main(), so
// that a test which is started without ctest uses nobody's real database, store or login.
#include <cstdio>
#include <cstdlib>

namespace {

[[gnu::constructor]] void removeShellSettings()
{
    // NOLINTNEXTLINE(bugprone-command-processor): the command is a constant of the build.
    std::FILE *names = ::popen("\"" SB_SHELL_SETTINGS "\"", "r");
    char name[256];
    while (names && std::fscanf(names, "%255s", name) == 1)
        ::unsetenv(name);
    if (!names || ::pclose(names) != 0) {
        std::fputs(SB_SHELL_SETTINGS " has failed\n", stderr);
        std::abort();
    }
}

} // namespace
