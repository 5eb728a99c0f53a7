// Checks that an ELF executable, as used on Linux, can start.
#pragma once

#include <QString>

namespace sb::cli {

inline constexpr char elfMagic[] = "\177ELF";

/// Like validateStart(), for an ELF file that starts with `head`.
[[nodiscard]] QString validateElf(const QByteArray &head);

} // namespace sb::cli
