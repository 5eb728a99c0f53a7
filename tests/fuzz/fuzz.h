// What all targets of libFuzzer share. Each of them defines `checkInput`.
#pragma once

#include "shared/core/secret_bytes.h"

#include <string_view>

#include <QByteArray>

namespace sb::fuzz {

void checkInput(const QByteArray &input);

/// Aborts unless the property holds. libFuzzer then saves the input.
inline void require(bool holds, const char *property)
{
    if (!holds)
        qFatal("This does not hold: %s", property);
}

inline std::string_view charsOf(QByteArrayView bytes)
{
    return {bytes.data(), static_cast<std::size_t>(bytes.size())};
}

inline core::SecretBytes secretOf(QByteArrayView bytes)
{
    return core::SecretBytes::copyOf(charsOf(bytes));
}

} // namespace sb::fuzz
