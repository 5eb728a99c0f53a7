#include "shared/codec/file_text.h"

#include <algorithm>
#include <utility>

#include <QStringDecoder>
#include <QStringEncoder>

namespace sb::codec {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr std::string_view utf8Mark = "\xef\xbb\xbf";
constexpr std::string_view replacementCharacter = "\xef\xbf\xbd";

SecretBytes encoded(QStringView text, QStringConverter::Encoding encoding,
                    QStringConverter::Flag flag = QStringConverter::Flag::Default)
{
    QStringEncoder encoder(encoding, flag);
    QByteArray bytes = encoder(text);
    return SecretBytes::takeFrom(bytes);
}

/// CR LF and CR become LF.
SecretBytes withLineFeeds(std::string_view text)
{
    SecretBytes plain(text.size());
    std::size_t size = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const bool isReturn = text[at] == '\r';
        if (isReturn && at + 1 < text.size() && text[at + 1] == '\n')
            continue;
        plain.data()[size++] = static_cast<unsigned char>(isReturn ? '\n' : text[at]);
    }
    return size == plain.size() ? std::move(plain) : SecretBytes::copyOf(plain.span().first(size));
}

bool hasReturns(std::string_view text)
{
    const std::size_t end = text.find('\n');
    return end != std::string_view::npos && end > 0 && text[end - 1] == '\r';
}

SecretBytes withReturns(std::string_view text)
{
    SecretBytes lines(text.size() +
                      static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')));
    unsigned char *end = lines.data();
    for (const char c : text) {
        if (c == '\n')
            *end++ = '\r';
        *end++ = static_cast<unsigned char>(c);
    }
    return lines;
}

} // namespace

Result<FileText> fileTextFrom(QByteArrayView bytes)
{
    auto mark = QStringConverter::encodingForData(bytes);
    if (mark == QStringConverter::Utf32LE || mark == QStringConverter::Utf32BE)
        mark.reset();
    const QStringConverter::Encoding encoding = mark.value_or(QStringConverter::Utf8);
    QStringDecoder decoder(encoding, QStringConverter::Flag::ConvertInitialBom);
    QString wide = decoder(bytes);
    // Qt replaces or drops what it can't decode, so check that the text converts back exactly.
    const bool isExact = wide.isValidUtf16() &&
                         encoded(wide, encoding).view() ==
                             std::string_view(bytes.data(), static_cast<std::size_t>(bytes.size()));
    const SecretBytes utf8 = encoded(QStringView(wide).mid(mark ? 1 : 0), QStringConverter::Utf8);
    core::wipe(wide);
    const std::string_view text = utf8.view();
    const auto refusal = [text](std::size_t offset, const QString &cause) {
        return failure(ErrorCode::InvalidValue,
                       u"%1: %2 Save it as UTF-8."_s.arg(positionIn(text, offset), cause));
    };
    if (!isExact)
        return refusal(text.find(replacementCharacter), u"The text is not UTF-8."_s);
    if (text.contains('\0'))
        return refusal(text.find('\0'), u"The text contains a NUL byte."_s);
    return FileText{.utf8 = withLineFeeds(text),
                    .form = {.mark = mark, .hasReturns = hasReturns(text)}};
}

SecretBytes fileBytesOf(std::string_view utf8, TextForm form)
{
    if (std::exchange(form.hasReturns, false))
        return fileBytesOf(withReturns(utf8).view(), form);
    if (!form.mark)
        return SecretBytes::copyOf(utf8);
    QString wide = textFromUtf8(utf8);
    SecretBytes bytes = encoded(wide, *form.mark, QStringConverter::Flag::WriteBom);
    core::wipe(wide);
    return bytes;
}

QString positionIn(std::string_view utf8, std::size_t offset)
{
    const std::string_view before = utf8.substr(0, std::min(offset, utf8.size()));
    const std::size_t lineFeed = before.rfind('\n');
    const std::size_t begin = lineFeed == std::string_view::npos ? 0 : lineFeed + 1;
    const auto isStart = [](char byte) {
        return (static_cast<unsigned char>(byte) & 0xC0) != 0x80;
    };
    return u"line %1, column %2"_s.arg(std::count(before.begin(), before.end(), '\n') + 1)
        .arg(std::count_if(before.begin() + static_cast<qsizetype>(begin), before.end(), isStart) +
             1);
}

QString textFromUtf8(std::string_view utf8)
{
    // QString::fromUtf8 is twice as fast, which matters for lists of thousands of strings. But it
    // removes a leading U+FEFF, so we can't use it in that case.
    if (!utf8.starts_with(utf8Mark))
        return QString::fromUtf8(utf8.data(), static_cast<qsizetype>(utf8.size()));
    QStringDecoder decoder(QStringConverter::Utf8, QStringConverter::Flag::ConvertInitialBom);
    return decoder(QByteArrayView(utf8.data(), static_cast<qsizetype>(utf8.size())));
}

} // namespace sb::codec
