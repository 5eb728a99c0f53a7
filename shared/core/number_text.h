#pragma once

#include <concepts>

#include <QLocale>
#include <QString>

namespace sb::core {

/// Returns `1,001` for an English sentence. `%L1` would follow the machine's locale, and print
/// `1.001` or `1001`.
[[nodiscard]] QString withCommas(std::integral auto number)
{
    return QLocale(QLocale::English, QLocale::UnitedStates).toString(number);
}

} // namespace sb::core
