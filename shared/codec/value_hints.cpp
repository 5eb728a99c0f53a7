#include "shared/codec/value_hints.h"

#include "shared/codec/file_text.h"

#include <algorithm>
#include <array>

#include <QCoreApplication>
#include <QStringDecoder>

namespace sb::codec {

namespace {

constexpr std::string_view mark = "\xef\xbb\xbf";

QString tr(const char *text)
{
    return QCoreApplication::translate("ValueHints", text);
}

/// Ignores the case of ASCII letters. Makes no copy, because the text is secret.
bool containsWord(std::string_view text, std::string_view word)
{
    const auto lower = [](char character) {
        return character >= 'A' && character <= 'Z' ? static_cast<char>(character + 32) : character;
    };
    return std::search(text.begin(), text.end(), word.begin(), word.end(),
                       [&](char left, char right) { return lower(left) == right; }) != text.end();
}

bool isPlaceholder(std::string_view text)
{
    static constexpr std::array<std::string_view, 8> words{
        "changeme", "change_me", "todo", "placeholder", "example", "xxxx", "dummy", "your-"};
    const bool isBracketed = text.size() > 2 && text.front() == '<' && text.back() == '>';
    return text.size() <= 64 &&
           (isBracketed || std::any_of(words.begin(), words.end(), [&](std::string_view word) {
                return containsWord(text, word);
            }));
}

} // namespace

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
    const bool isText = !decoder.hasError() && bytes.find('\0') == std::string_view::npos;
    core::wipe(text);
    return isText;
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
    // A character that is cut in two reads as U+FFFD, which is not white space.
    const std::size_t last = utf8.size() - std::min(utf8.size(), maxCharacterLength);
    return isBlank(utf8.substr(0, maxCharacterLength), true) || isBlank(utf8.substr(last), false);
}

QStringList valueHints(const core::SecretBytes &value)
{
    const std::string_view text = value.view();
    if (text.empty())
        return {tr("empty")};
    if (text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff"))
        return {tr("UTF-16, as written by PowerShell")};
    if (!isPlainText(text))
        return {tr("binary")};
    QStringList hints;
    // Files with several lines end that way, and SSH keys must.
    if (text.back() == '\n' &&
        text.find_first_not_of("\r\n", text.find('\n')) == std::string_view::npos)
        hints.append(tr("ends with a line break"));
    const std::string_view withoutMark = text.starts_with(mark) ? text.substr(mark.size()) : text;
    if (hasBlankEdge(withoutMark))
        hints.append(tr("starts or ends with a space"));
    if (hasInvisibleCharacters(withoutMark))
        hints.append(tr("contains invisible characters"));
    if (text.size() > 1 && (text.front() == '"' || text.front() == '\'') &&
        text.back() == text.front())
        hints.append(tr("is wrapped in quotes"));
    if (text.starts_with(mark))
        hints.append(tr("starts with a byte order mark"));
    if (text.find("\r\n") != std::string_view::npos)
        hints.append(tr("has Windows line endings"));
    if (isPlaceholder(text))
        hints.append(tr("looks like a placeholder"));
    return hints;
}

} // namespace sb::codec
