#include "shared/core/invisible_text.h"

#include <algorithm>
#include <array>
#include <utility>

namespace sb::core {

bool isInvisible(char32_t character)
{
    static constexpr std::array<std::pair<char32_t, char32_t>, 17> ranges{{{0x00AD, 0x00AD},
                                                                           {0x034F, 0x034F},
                                                                           {0x061C, 0x061C},
                                                                           {0x115F, 0x1160},
                                                                           {0x17B4, 0x17B5},
                                                                           {0x180B, 0x180F},
                                                                           {0x200B, 0x200F},
                                                                           {0x202A, 0x202E},
                                                                           {0x2060, 0x206F},
                                                                           {0x3164, 0x3164},
                                                                           {0xFE00, 0xFE0F},
                                                                           {0xFEFF, 0xFEFF},
                                                                           {0xFFA0, 0xFFA0},
                                                                           {0xFFF0, 0xFFF8},
                                                                           {0x1BCA0, 0x1BCA3},
                                                                           {0x1D173, 0x1D17A},
                                                                           {0xE0000, 0xE0FFF}}};
    return std::any_of(ranges.begin(), ranges.end(), [character](const auto &range) {
        return character >= range.first && character <= range.second;
    });
}

} // namespace sb::core
