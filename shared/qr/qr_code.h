// QR codes as a grid of dark and light modules, for a terminal or a window to draw.
#pragma once

#include <optional>
#include <vector>

#include <QByteArray>

namespace sb::qr {

/// Readers need this many light modules around the code.
inline constexpr int quietZone = 4;

struct QrCode
{
    /// Modules in each row and column, without the quiet zone.
    int size = 0;
    /// Row by row.
    std::vector<bool> modules = {};

    /// Returns false outside the code, where everything is light.
    [[nodiscard]] bool isDark(int row, int column) const
    {
        return row >= 0 && row < size && column >= 0 && column < size &&
               modules[static_cast<std::size_t>(row * size + column)];
    }
};

/// Returns nullopt if the text is empty or too long for a QR code.
[[nodiscard]] std::optional<QrCode> qrCodeOf(const QByteArray &text);

} // namespace sb::qr
