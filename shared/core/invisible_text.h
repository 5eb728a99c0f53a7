// Characters that take no room on the screen.
#pragma once

namespace sb::core {

/// True for the Unicode property Default_Ignorable_Code_Point. The table is fixed, so that programs
/// with different versions of Qt agree. sb_name_key in sql/migrations/0030 removes the same
/// characters.
[[nodiscard]] bool isInvisible(char32_t character);

} // namespace sb::core
