#include "cli/terminal/secret_input.h"

#include "cli/terminal/host.h"
#include "shared/codec/file_text.h"
#include "shared/process/terminal.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <unistd.h>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

/// The server accepts values of up to 1 MiB. The two extra bytes allow for a line break.
constexpr std::size_t maxSecretLength = 1024 * 1024 + 2;

core::Failure systemFailure(const QString &what)
{
    return failure(ErrorCode::Unavailable,
                   what + u": "_s + QString::fromUtf8(std::strerror(errno)));
}

core::Failure tooLarge()
{
    return failure(ErrorCode::PayloadTooLarge, u"The value exceeds the 1 MiB limit."_s);
}

/// Reads to the end of the input. The buffer never grows, because that would leave a copy in
/// memory.
Result<SecretBytes> readAll(int descriptor)
{
    SecretBytes room(maxSecretLength + 1);
    std::size_t size = 0;
    while (size < room.size()) {
        const auto got = process::readSome(descriptor, room.span().subspan(size));
        if (!got)
            return systemFailure(u"Cannot read the value"_s);
        if (*got == 0)
            return SecretBytes::copyOf(room.span().first(size));
        size += *got;
    }
    return tooLarge();
}

std::string_view withoutLineBreak(std::string_view line)
{
    if (line.ends_with('\n'))
        line.remove_suffix(1);
    if (line.ends_with('\r'))
        line.remove_suffix(1);
    return line;
}

/// True for UTF-8 without control characters other than tabs and line breaks.
bool isText(std::string_view bytes)
{
    const bool isPlain = std::none_of(bytes.begin(), bytes.end(), [](char byte) {
        return static_cast<unsigned char>(byte) < 0x20 && byte != '\t' && byte != '\r' &&
               byte != '\n';
    });
    return isPlain &&
           QUtf8StringView(bytes.data(), static_cast<qsizetype>(bytes.size())).isValidUtf8();
}

Result<std::vector<SecretBytes>> readAllLinesFromStdin()
{
    const auto all = readAll(process::standardInput);
    if (!all)
        return failure(all);
    // Passwords and tokens are text, and their file may come from any system, so convert it from
    // whatever encoding it uses.
    const auto text =
        codec::fileTextFrom(QByteArrayView(all->data(), static_cast<qsizetype>(all->size())));
    if (!text)
        return failure(ErrorCode::InvalidValue, u"Standard input: "_s + text.error().message);
    std::vector<SecretBytes> lines;
    std::string_view rest = text->utf8.view();
    do {
        const std::size_t end = std::min(rest.find('\n'), rest.size());
        lines.push_back(SecretBytes::copyOf(rest.substr(0, end)));
        rest.remove_prefix(std::min(end + 1, rest.size()));
    } while (!rest.empty());
    return lines;
}

core::Failure wrongLineCount(std::size_t lines, const QString &wanted)
{
    return failure(
        ErrorCode::InvalidValue,
        u"Wrong number of lines on standard input: expected %2, got %1."_s.arg(lines).arg(wanted));
}

} // namespace

Result<SecretBytes> readValueFromStdin()
{
    auto secret = readAll(process::standardInput);
    if (!secret)
        return secret;
    const std::string_view text = secret->view();
    const bool isOneLine = !text.empty() && text.find('\n') == text.size() - 1;
    return isOneLine && isText(text) ? SecretBytes::copyOf(withoutLineBreak(text))
                                     : std::move(secret);
}

Result<std::vector<SecretBytes>> readLinesFromStdin(std::size_t count)
{
    auto lines = readAllLinesFromStdin();
    if (lines && lines->size() != count)
        return wrongLineCount(lines->size(), QString::number(count));
    return lines;
}

Result<std::vector<SecretBytes>> readOneOrTwoLinesFromStdin()
{
    auto lines = readAllLinesFromStdin();
    if (lines && lines->size() > 2)
        return wrongLineCount(lines->size(), u"1 or 2"_s);
    return lines;
}

Result<SecretBytes> readLineFromStdin()
{
    auto lines = readLinesFromStdin(1);
    if (!lines)
        return failure(lines);
    return std::move(lines->front());
}

Result<SecretBytes> readSecretFromFile(const QString &path, const QString &description)
{
    const int descriptor = openForReading(path);
    if (descriptor < 0)
        return systemFailure(u"Cannot open "_s + (description.isEmpty() ? path : description));
    auto secret = readAll(descriptor);
    ::close(descriptor);
    return secret;
}

Result<SecretBytes> tokenIn(const SecretBytes &content)
{
    const auto text =
        codec::fileTextFrom(QByteArrayView(content.data(), static_cast<qsizetype>(content.size())));
    if (!text)
        return failure(text);
    std::string_view token = text->utf8.view();
    constexpr std::string_view blanks = " \t\n";
    token.remove_prefix(std::min(token.find_first_not_of(blanks), token.size()));
    token = token.substr(0, token.find_last_not_of(blanks) + 1);
    if (token.empty())
        return failure(ErrorCode::InvalidValue, u"The token is empty."_s);
    const bool isVisible = std::all_of(token.begin(), token.end(),
                                       [](char letter) { return letter > 0x20 && letter < 0x7f; });
    if (!isVisible)
        return failure(ErrorCode::InvalidValue, u"This is not a valid token. A token consists of "
                                                u"letters, digits and symbols, with no spaces."_s);
    return SecretBytes::copyOf(token);
}

} // namespace sb::cli
