#include "shared/qr/qr_code.h"

#include <algorithm>
#include <memory>

#include <qrencode.h>

namespace sb::qr {

std::optional<QrCode> qrCodeOf(const QByteArray &text)
{
    constexpr int smallestVersion = 0;
    const std::unique_ptr<QRcode, decltype(&QRcode_free)> drawn(
        QRcode_encodeString8bit(text.constData(), smallestVersion, QR_ECLEVEL_M), &QRcode_free);
    if (!drawn)
        return std::nullopt;
    QrCode code{.size = drawn->width};
    const int count = code.size * code.size;
    code.modules.reserve(static_cast<std::size_t>(count));
    for (int at = 0; at < count; ++at)
        code.modules.push_back((drawn->data[at] & 1U) != 0);
    // Wipe the library's buffer, because the text may be a secret.
    std::fill_n(drawn->data, count, static_cast<unsigned char>(0));
    return code;
}

} // namespace sb::qr
