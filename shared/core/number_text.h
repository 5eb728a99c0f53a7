#pragma once

#include <concepts>

#include <QLocale>
#include <QString>

namespace sb::core {

/// Formats a number like `1,001`, for use in an English sentence. `%L1` would follow the machine's
/// locale, and could print `1.001` or `1001`.
[[nodiscard]] QString withCommas(std::integral auto number)
{
    return QLocale(QLocale::English, QLocale::UnitedStates).toString(number);
}

} // namespace sb::core
