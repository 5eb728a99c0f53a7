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
using Encoding = TextForm::Encoding;

namespace {

constexpr std::string_view utf8Mark = "\xef\xbb\xbf";
constexpr std::string_view littleMark = "\xff\xfe";
constexpr std::string_view bigMark = "\xfe\xff";
constexpr std::string_view wideLittleMark{"\xff\xfe\0\0", 4};
constexpr std::string_view wideBigMark{"\0\0\xfe\xff", 4};

std::string_view markOf(Encoding encoding)
{
    switch (encoding) {
    case Encoding::Utf16Le:
        return littleMark;
    case Encoding::Utf16Be:
        return bigMark;
    case Encoding::Utf8:
        break;
    }
    return utf8Mark;
}

QStringConverter::Encoding converterOf(Encoding encoding)
{
    return encoding == Encoding::Utf16Le ? QStringConverter::Utf16LE : QStringConverter::Utf16BE;
}

bool isValid(std::string_view text)
{
    return QUtf8StringView(text.data(), static_cast<qsizetype>(text.size())).isValidUtf8();
}

bool isHigh(char byte)
{
    return static_cast<unsigned char>(byte) >= 0x80;
}

/// Returns the size of the first character in bytes, or 0 if it is invalid.
std::size_t firstCharacter(std::string_view text)
{
    for (std::size_t size = 1; size <= std::min<std::size_t>(4, text.size()); ++size) {
        if (isValid(text.substr(0, size)))
            return size;
    }
    return 0;
}

TextForm formOf(std::string_view bytes)
{
    for (const Encoding encoding : {Encoding::Utf8, Encoding::Utf16Le, Encoding::Utf16Be}) {
        if (bytes.starts_with(markOf(encoding)))
            return {.encoding = encoding, .hasMark = true};
    }
    if (bytes.size() < 4)
        return {};
    const auto isAscii = [&](std::size_t at) { return bytes[at] != '\0' && !isHigh(bytes[at]); };
    if (isAscii(0) && bytes[1] == '\0' && isAscii(2) && bytes[3] == '\0')
        return {.encoding = Encoding::Utf16Le};
    if (bytes[0] == '\0' && isAscii(1) && bytes[2] == '\0' && isAscii(3))
        return {.encoding = Encoding::Utf16Be};
    return {};
}

/// Returns the likely cause of the invalid byte at `at`.
QString causeOf(std::string_view text, std::size_t at)
{
    const bool hasOther = std::any_of(text.begin(), text.begin() + static_cast<qsizetype>(at),
                                      [](char byte) { return isHigh(byte); });
    if (hasOther)
        return u"A character is corrupted, or the text mixes two encodings."_s;
    const bool isAlone = at + 1 >= text.size() || !isHigh(text[at + 1]);
    return isAlone ? u"It may have been saved as Windows-1252."_s
                   : u"It may have been saved in a different encoding."_s;
}

/// Returns an error with the position of the first NUL byte or invalid character.
Result<void> checkUtf8(std::string_view text)
{
    const std::size_t nul = text.find('\0');
    if (nul == std::string_view::npos && isValid(text))
        return {};
    // In UTF-8, the line feed byte never occurs inside another character, so each line can be
    // checked separately.
    int line = 1;
    for (std::size_t begin = 0; begin <= text.size(); ++line) {
        const std::size_t end = std::min(text.find('\n', begin), text.size());
        const std::string_view whole = text.substr(begin, end - begin);
        std::size_t at = 0;
        int column = 1;
        const bool isGood = !whole.contains('\0') && isValid(whole);
        while (!isGood && at < whole.size() && whole[at] != '\0') {
            const std::size_t size = firstCharacter(whole.substr(at));
            if (size == 0)
                return failure(
                    ErrorCode::InvalidValue,
                    u"line %1, column %2: The text is not UTF-8. %3"_s.arg(line).arg(column).arg(
                        causeOf(text, begin + at)));
            at += size;
            ++column;
        }
        if (!isGood)
            return failure(
                ErrorCode::InvalidValue,
                u"line %1, column %2: The text contains a NUL byte."_s.arg(line).arg(column));
        begin = end + 1;
    }
    return {};
}

Result<SecretBytes> utf8FromWide(std::string_view bytes, Encoding encoding)
{
    if (bytes.size() % 2 != 0)
        return failure(ErrorCode::InvalidValue,
                       u"The UTF-16 text ends in the middle of a character."_s);
    QStringDecoder decoder(converterOf(encoding), QStringConverter::Flag::ConvertInitialBom);
    QString wide = decoder(QByteArrayView(bytes.data(), static_cast<qsizetype>(bytes.size())));
    const bool isGood = !decoder.hasError() && wide.isValidUtf16() && !wide.contains(QChar(0));
    QByteArray utf8 = isGood ? wide.toUtf8() : QByteArray();
    core::wipe(wide);
    if (!isGood)
        return failure(ErrorCode::InvalidValue,
                       u"The text starts as UTF-16, but the rest is not valid UTF-16."_s);
    return SecretBytes::takeFrom(utf8);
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
    std::string_view text(bytes.data(), static_cast<std::size_t>(bytes.size()));
    if (text.starts_with(wideLittleMark) || text.starts_with(wideBigMark))
        return failure(ErrorCode::InvalidValue, u"The text is UTF-32. Save it as UTF-8."_s);
    TextForm form = formOf(text);
    if (form.hasMark)
        text.remove_prefix(markOf(form.encoding).size());
    if (form.encoding != Encoding::Utf8) {
        const auto utf8 = utf8FromWide(text, form.encoding);
        if (!utf8)
            return failure(utf8);
        form.hasReturns = hasReturns(utf8->view());
        return FileText{.utf8 = withLineFeeds(utf8->view()), .form = form};
    }
    if (const auto checked = checkUtf8(text); !checked)
        return failure(checked);
    form.hasReturns = hasReturns(text);
    return FileText{.utf8 = withLineFeeds(text), .form = form};
}

SecretBytes fileBytesOf(std::string_view utf8, TextForm form)
{
    if (std::exchange(form.hasReturns, false))
        return fileBytesOf(withReturns(utf8).view(), form);
    QByteArray bytes;
    if (form.encoding == Encoding::Utf8) {
        bytes = QByteArray(utf8.data(), static_cast<qsizetype>(utf8.size()));
    } else {
        QString wide = textFromUtf8(utf8);
        QStringEncoder encoder(converterOf(form.encoding));
        bytes = encoder(wide);
        core::wipe(wide);
    }
    if (!form.hasMark)
        return SecretBytes::takeFrom(bytes);
    const std::string_view mark = markOf(form.encoding);
    SecretBytes marked(mark.size() + static_cast<std::size_t>(bytes.size()));
    std::copy(mark.begin(), mark.end(), marked.data());
    std::copy(bytes.cbegin(), bytes.cend(), marked.data() + mark.size());
    core::wipe(bytes);
    return marked;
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
