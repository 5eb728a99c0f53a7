#include "shared/checks/value_checks.h"

#include "shared/checks/pem_blocks.h"
#include "shared/codec/json_fault.h"
#include "shared/codec/value_hints.h"

#include <algorithm>
#include <ranges>
#include <string_view>

#include <QRegularExpression>
#include <QtEndian>

namespace sb::checks {

using namespace Qt::StringLiterals;

namespace {

constexpr std::string_view byteOrderMark = "\xef\xbb\xbf";
constexpr std::string_view lineBreaks = "\r\n";

/// The layout of a stored result.
constexpr std::size_t notBeforeOffset = 4;
constexpr std::size_t notAfterOffset = 12;
constexpr std::size_t resultBytes = 20;

QByteArrayView bytesOf(std::string_view text)
{
    return {text.data(), static_cast<qsizetype>(text.size())};
}

std::string_view trimmed(std::string_view text, std::string_view characters)
{
    const std::size_t first = text.find_first_not_of(characters);
    if (first == std::string_view::npos)
        return {};
    return text.substr(first, text.find_last_not_of(characters) - first + 1);
}

bool isPlaceholder(std::string_view text)
{
    constexpr std::size_t maxLength = 64;
    static const QRegularExpression placeholder(
        QRegularExpression::anchoredPattern(
            uR"((change|replace|fix)[-_ ]?me|to[-_ ]?do|tbd|placeholder|example|dummy|x{3,}|<[\w .-]+>|)"
            uR"(\$\{[a-z_]\w*\}|\*{3,}|)"
            uR"(your[-_ ]([a-z]+[-_ ])*(key|token|secret|password|value|id|here))"_s),
        QRegularExpression::CaseInsensitiveOption);
    if (text.size() > maxLength)
        return false;
    QString copy = QString::fromLatin1(bytesOf(text));
    // Don't keep the match object. It shares the string's data, so it must be gone before we wipe
    // the string.
    const bool matches = placeholder.match(copy).hasMatch();
    core::wipe(copy);
    return matches;
}

bool isJsonDocument(std::string_view text)
{
    const std::string_view content = trimmed(text, " \t\r\n");
    return (content.starts_with('{') || content.starts_with('[')) &&
           codec::validateJson(text).isEmpty();
}

/// Recognizes JSON Lines, which has one document on each line.
bool isJsonLines(std::string_view text)
{
    return std::ranges::all_of(text | std::views::split('\n'), [](const auto &part) {
        const std::string_view line(part);
        return trimmed(line, " \t\r").empty() || isJsonDocument(line);
    });
}

/// A random password can start like a JSON object. So text without a closing brace counts as JSON
/// only if it also contains a quoted member name.
bool isIntendedAsJson(std::string_view text)
{
    return codec::looksLikeJsonObject(bytesOf(text)) &&
           (trimmed(text, " \t\r\n").ends_with('}') || text.contains("\":") ||
            text.contains("\" :") || text.contains("':")) &&
           !isJsonLines(text);
}

/// Recognizes a keyword of a Content Security Policy, whose quotes are required.
bool isPolicyKeyword(std::string_view text)
{
    return text == "'self'" || text == "'none'" || text == "'strict-dynamic'" ||
           text.starts_with("'unsafe-") || text.starts_with("'sha256-");
}

/// Returns whether one pair of quotes encloses the whole text. A list such as `"a","b"` also starts
/// and ends with a quote, but those two don't belong together.
bool isWrappedInQuotes(std::string_view text)
{
    if (text.size() < 2 || (text.front() != '"' && text.front() != '\'') ||
        text.back() != text.front() || isPolicyKeyword(text))
        return false;
    const std::string_view inside = text.substr(1, text.size() - 2);
    for (std::size_t at = 0; at < inside.size(); at += inside[at] == '\\' ? 2U : 1U) {
        if (inside[at] == text.front())
            return isJsonDocument(inside);
    }
    return true;
}

/// Recognizes an SSH public key. It's exempt from the line break checks, because ssh-keygen ends
/// these one-line files with a line break.
bool isSshPublicKey(std::string_view line)
{
    return (line.starts_with("ssh-") || line.starts_with("ecdsa-sha2-") ||
            line.starts_with("sk-")) &&
           line.contains(" AAAA");
}

/// Runs the checks that don't apply to valid JSON, where white space has no meaning and line breaks
/// in strings must be escaped.
void inspectLayout(std::string_view text, CheckResult &result)
{
    const std::string_view content = trimmed(text, lineBreaks);
    // Check for outer line breaks only in one-line values, because files with several lines usually
    // end with one, and private SSH keys must.
    const bool isOneLine = content.find_first_of(lineBreaks) == std::string_view::npos;
    if (isOneLine && !isSshPublicKey(content)) {
        result.set(Trait::TrailingLineBreak, text.ends_with('\n') || text.ends_with('\r'));
        result.set(Trait::LeadingLineBreak, !content.empty() && content.data() != text.data());
    }
    result.set(Trait::OuterSpace, codec::hasBlankEdge(isOneLine ? content : text));
    result.set(Trait::Quotes, isWrappedInQuotes(isOneLine ? content : text));
    result.set(Trait::MalformedJson, isIntendedAsJson(text));
    inspectPemLines(bytesOf(text), result);
    inspectPemBlocks(bytesOf(text), result);
}

void inspectText(std::string_view text, CheckResult &result)
{
    if (text.starts_with(byteOrderMark)) {
        result.set(Trait::ByteOrderMark);
        text.remove_prefix(byteOrderMark.size());
    }
    result.set(Trait::InvisibleCharacters, codec::hasInvisibleCharacters(text));
    result.set(Trait::WindowsLineEndings, trimmed(text, lineBreaks).contains("\r\n"));
    result.set(Trait::Placeholder, isPlaceholder(trimmed(text, " \t\r\n")));
    if (!isJsonDocument(text))
        inspectLayout(text, result);
}

} // namespace

CheckResult inspect(const core::SecretBytes &value)
{
    CheckResult result;
    if (value.isEmpty())
        result.set(Trait::Empty);
    else if (codec::looksLikeUtf16(value.view()))
        result.set(Trait::Utf16);
    else if (!codec::isPlainText(value.view()))
        result.set(Trait::Binary);
    else
        inspectText(value.view(), result);
    return result;
}

std::vector<api::ValueFinding> checkValue(const QString &keyName, const core::SecretBytes &value,
                                          core::Timestamp now)
{
    return findingsOf(keyName, inspect(value), now);
}

core::SecretBytes toBytes(const CheckResult &result)
{
    core::SecretBytes bytes(resultBytes);
    qToBigEndian<quint32>(result.traits, bytes.data());
    qToBigEndian<qint64>(result.notBefore.micros, bytes.data() + notBeforeOffset);
    qToBigEndian<qint64>(result.notAfter.micros, bytes.data() + notAfterOffset);
    return bytes;
}

std::optional<CheckResult> resultFrom(const core::SecretBytes &bytes)
{
    if (bytes.size() != resultBytes)
        return std::nullopt;
    return CheckResult{.traits = qFromBigEndian<quint32>(bytes.data()),
                       .notBefore = {qFromBigEndian<qint64>(bytes.data() + notBeforeOffset)},
                       .notAfter = {qFromBigEndian<qint64>(bytes.data() + notAfterOffset)}};
}

} // namespace sb::checks
