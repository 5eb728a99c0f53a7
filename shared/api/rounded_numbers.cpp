#include "shared/api/rounded_numbers.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <ranges>

#include <QByteArrayView>

namespace sb::api {

namespace {

/// Returns a number's digits, without its exponent and any leading or trailing zeros.
auto significantDigitsOf(std::string_view number)
{
    number = number.substr(0, number.find_first_of("eE"));
    number = number.substr(0, number.find_last_not_of("0.") + 1);
    number.remove_prefix(std::min(number.find_first_not_of("-0."), number.size()));
    return number | std::views::filter([](char c) { return c != '.'; });
}

/// Returns whether the number still has the same value when it's parsed as a double and printed.
bool fitsDouble(std::string_view number)
{
    // We can't use std::from_chars, because on macOS it parses doubles only since version 26.
    bool isInRange = false;
    const double parsed = QByteArrayView(number.data(), std::ssize(number)).toDouble(&isInRange);
    if (!isInRange)
        return false;
    std::array<char, 32> printed{};
    const auto result =
        std::to_chars(printed.begin(), printed.end(), parsed, std::chars_format::scientific);
    return std::ranges::equal(significantDigitsOf(number),
                              significantDigitsOf({printed.data(), result.ptr}));
}

/// `json` must be valid.
bool allNumbersFitDouble(std::string_view json)
{
    bool isInString = false;
    for (std::size_t at = 0; at < json.size(); ++at) {
        if (json[at] == '\\') {
            ++at;
        } else if (json[at] == '"') {
            isInString = !isInString;
        } else if (!isInString && json[at] >= '0' && json[at] <= '9') {
            const std::string_view number =
                json.substr(at, json.find_first_not_of("0123456789.eE+-", at) - at);
            if (!fitsDouble(number))
                return false;
            at += number.size() - 1;
        }
    }
    return true;
}

} // namespace

bool wouldRoundNumber(QStringView providerType, std::string_view json)
{
    // Vault stores all digits, but converts numbers to doubles when they're read.
    return providerType == u"vault" && !allNumbersFitDouble(json);
}

} // namespace sb::api
