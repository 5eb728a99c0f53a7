#include "cli/terminal/value_lines.h"

#include "cli/terminal/terminal_text.h"
#include "shared/codec/value_hints.h"
#include "shared/core/base64_text.h"
#include "shared/core/secret_bytes.h"

#include <algorithm>

#include <QRegularExpression>
#include <QStringDecoder>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView binaryMark = "base64:";

bool isPlain(QByteArrayView text)
{
    constexpr QByteArrayView signs = "_-.,:/@%+";
    return !text.startsWith(binaryMark) && std::all_of(text.begin(), text.end(), [&](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
               signs.contains(c);
    });
}

/// Encodes `text` as a JSON string. `$` and backticks are escaped too, so that a shell that sources
/// the output runs nothing in it.
QByteArray jsonString(const QString &text)
{
    QString escaped;
    escaped.reserve(text.size() * 2 + 2);
    escaped += u'"';
    for (const QChar character : text) {
        if (character == u'\n')
            escaped += "\\n"_L1;
        else if (character == u'"' || character == u'\\')
            (escaped += u'\\') += character;
        else if (character == u'$')
            escaped += "\\u0024"_L1;
        else if (character == u'`')
            escaped += "\\u0060"_L1;
        else
            escaped += character;
    }
    escaped += u'"';
    QString safe = terminalSafe(escaped);
    QByteArray written = safe.toUtf8();
    core::wipe(escaped);
    core::wipe(safe);
    return written;
}

QByteArray binaryWord(QByteArrayView value)
{
    return binaryMark.toByteArray() + core::toBase64(value);
}

QByteArray wordOf(QByteArrayView value)
{
    if (isPlain(value))
        return value.toByteArray();
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    QString text = decoder(value);
    QByteArray word = decoder.hasError() ? binaryWord(value) : jsonString(text);
    core::wipe(text);
    return word;
}

/// Encodes a key. If the key has symbols other than `_`, a shell treats the line as a command
/// instead of an assignment. A key that is a path would then run that file, so its slashes are
/// escaped.
QByteArray wordOfKey(const QString &key)
{
    const bool isPath = key.startsWith(u'/') || key.contains("./"_L1);
    return isPath ? jsonString(key).replace('/', "\\u002f") : wordOf(key.toUtf8());
}

/// Quotes the value for a shell. Single quotes are safest for all readers of .env files, but can't
/// be used if the value contains one.
QByteArray quotedForShell(QByteArrayView value)
{
    const bool isSingle = !value.contains('\'');
    const char quote = isSingle ? '\'' : '"';
    QByteArray quoted;
    quoted.reserve(value.size() * 2 + 2);
    quoted += quote;
    for (const char byte : value) {
        if (!isSingle && QByteArrayView("\\\"$`").contains(byte))
            quoted += '\\';
        quoted += byte;
    }
    quoted += quote;
    return quoted;
}

QByteArray lineOfWord(const QString &key, QByteArray word)
{
    QByteArray line = wordOfKey(key) + '=' + word + '\n';
    core::wipe(word);
    return line;
}

} // namespace

bool isVariableName(const QString &key)
{
    static const QRegularExpression form(u"\\A[A-Za-z_][A-Za-z0-9_]*\\z"_s);
    return form.match(key).hasMatch();
}

QByteArray shellLine(const QString &key, QByteArrayView value)
{
    return lineOfWord(key, quotedForShell(value));
}

std::optional<QByteArray> exactLine(const QString &key, QByteArrayView value)
{
    const std::string_view bytes(value.data(), static_cast<std::size_t>(value.size()));
    QString text = QString::fromUtf8(value);
    QString safe = terminalSafe(text);
    const bool isVisible = codec::isPlainText(bytes) && !codec::hasBlankEdge(bytes) && safe == text;
    core::wipe(text);
    core::wipe(safe);
    if (!isVisible)
        return std::nullopt;
    QByteArray line = wordOfKey(key) + '=';
    // Reserve the space first, because a reallocation would leave a copy of the value in memory.
    line.reserve(line.size() + value.size() + 1);
    return line.append(value).append('\n');
}

QByteArray valueLine(const QString &key, QByteArrayView value)
{
    if (isPlain(value))
        return lineOfWord(key, value.toByteArray());
    const bool isText = codec::isPlainText({value.data(), static_cast<std::size_t>(value.size())});
    return lineOfWord(key, isText ? quotedForShell(value) : binaryWord(value));
}

QByteArray escapedLine(const QString &key, QByteArrayView value)
{
    return lineOfWord(key, wordOf(value));
}

} // namespace sb::cli
