// Checks a program in ELF, the format of Linux.
#pragma once

#include <QString>

namespace sb::cli {

inline constexpr char elfMagic[] = "\177ELF";

/// Like validateStart(), for a file that begins with `head`.
[[nodiscard]] QString validateElf(const QByteArray &head);

} // namespace sb::cli
