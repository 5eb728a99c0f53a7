#include "shared/core/utf8_locale.h"

#include <clocale>
#include <cstdlib>
#include <langinfo.h>
#include <string_view>

namespace sb::core {

void chooseUtf8()
{
    const auto isUtf8 = [] {
        return std::setlocale(LC_ALL, "") && std::string_view(::nl_langinfo(CODESET)) == "UTF-8";
    };
    // Try LC_CTYPE first, because it doesn't change the format of numbers and dates. LC_ALL is the
    // fallback, because it overrides every other variable, such as one that names a locale that
    // isn't installed.
    for (const char *name : {"LC_CTYPE", "LC_ALL"}) {
        if (isUtf8())
            return;
        ::setenv(name, "C.UTF-8", 1);
    }
}

} // namespace sb::core
