#include "shared/codec/value_hints.h"

#include "shared/codec/file_text.h"
#include "shared/core/secret_bytes.h"

#include <algorithm>

#include <QStringDecoder>

namespace sb::codec {

bool hasInvisibleCharacters(std::string_view utf8)
{
    QString text = textFromUtf8(utf8);
    bool found = false;
    for (qsizetype at = 0; at < text.size() && !found; ++at) {
        char32_t code = text.at(at).unicode();
        if (QChar::isHighSurrogate(code) && at + 1 < text.size())
            code = QChar::surrogateToUcs4(text.at(at), text.at(at + 1));
        const QChar::Category category = QChar::category(code);
        found =
            category == QChar::Other_Format ||
            (category == QChar::Other_Control && code != U'\t' && code != U'\n' && code != U'\r');
    }
    core::wipe(text);
    return found;
}

bool isPlainText(std::string_view bytes)
{
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    QString text = decoder(QByteArrayView(bytes.data(), static_cast<qsizetype>(bytes.size())));
    const bool isText = !decoder.hasError() && !bytes.contains('\0');
    core::wipe(text);
    return isText;
}

bool looksLikeUtf16(std::string_view bytes)
{
    if (bytes.size() % 2 != 0)
        return false;
    // A byte order mark isn't enough, because a random key can start with one by chance. So at
    // least half of the characters must also have a zero byte, as Latin-1 characters do in UTF-16.
    if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff"))
        return std::ranges::count(bytes, '\0') * 4 >= std::ssize(bytes) - 2;
    // Without a mark, at least half of them must be ASCII text in the same byte order.
    const auto isMostlyAscii = [bytes](std::size_t zeroAt) {
        std::size_t count = 0;
        for (std::size_t at = 0; at < bytes.size(); at += 2) {
            const char c = bytes[at + 1 - zeroAt];
            const bool isText = (c >= ' ' && c <= '~') || c == '\t' || c == '\r' || c == '\n';
            if (isText && bytes[at + zeroAt] == '\0')
                ++count;
        }
        return count >= 2 && count * 4 >= bytes.size();
    };
    return isMostlyAscii(0) || isMostlyAscii(1);
}

bool hasBlankEdge(std::string_view utf8)
{
    constexpr std::size_t maxCharacterLength = 4;
    const auto isBlank = [](std::string_view part, bool isFront) {
        QString text = textFromUtf8(part);
        const QChar edge = text.isEmpty() ? QChar() : isFront ? text.front() : text.back();
        core::wipe(text);
        return (edge.isSpace() && edge != u'\n' && edge != u'\r') || edge == QChar::ByteOrderMark;
    };
    // Decoding only the edges can cut a character in two. That's fine, because it becomes U+FFFD,
    // which isn't white space.
    const std::size_t last = utf8.size() - std::min(utf8.size(), maxCharacterLength);
    return isBlank(utf8.substr(0, maxCharacterLength), true) || isBlank(utf8.substr(last), false);
}

} // namespace sb::codec
