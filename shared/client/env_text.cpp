#include "shared/client/env_text.h"

#include "shared/codec/file_text.h"
#include "shared/codec/value_hints.h"

#include <algorithm>
#include <optional>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

constexpr std::string_view blanks = " \t\v\f";
constexpr std::string_view base64Alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

bool isKeyCharacter(char character)
{
    return (character >= 'A' && character <= 'Z') || (character >= 'a' && character <= 'z') ||
           (character >= '0' && character <= '9') || character == '_' || character == '.' ||
           character == '-';
}

std::string_view trimmed(std::string_view text)
{
    const auto first = text.find_first_not_of(blanks);
    if (first == std::string_view::npos)
        return {};
    return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

/// True if the line ends in at least 64 base64 characters. openssl wraps base64 at 64 characters,
/// and base64(1) at 76.
bool endsWithFullBase64Line(std::string_view line)
{
    constexpr std::size_t width = 64;
    return line.size() >= width &&
           line.find_first_not_of(base64Alphabet, line.size() - width) == std::string_view::npos;
}

/// True if the whole line looks like padded base64. Requiring a minimum length and mixed case rules
/// out lines such as `SEPARATOR==`.
bool isBareBase64(std::string_view line)
{
    constexpr std::size_t minSize = 20;
    const std::size_t end = line.find_first_not_of(base64Alphabet);
    const auto hasLetter = [&](char first, char last) {
        return std::ranges::any_of(line, [&](char each) { return each >= first && each <= last; });
    };
    return line.size() >= minSize && line.size() % 4 == 0 && end != std::string_view::npos &&
           (line.substr(end) == "=" || line.substr(end) == "==") && hasLetter('A', 'Z') &&
           hasLetter('a', 'z');
}

/// Removes the `export` prefix. In `export=value`, `export` is the key.
std::string_view withoutExport(std::string_view line)
{
    constexpr std::string_view word = "export";
    const std::string_view rest = line.substr(line.starts_with(word) ? word.size() : 0);
    const bool isApart =
        rest.size() < line.size() && !rest.empty() && blanks.contains(rest.front());
    return isApart && !trimmed(rest).starts_with('=') ? trimmed(rest) : line;
}

/// Unescapes the text between the quotes. Returns std::nullopt if parsers disagree about an escape.
/// The buffer is allocated at full size up front, because growing it would leave a copy in memory.
std::optional<core::SecretBytes> unescaped(std::string_view quoted, char quote)
{
    const std::string_view disputed = quote == '"' ? "\\'\"`abftuv" : "\\'";
    core::SecretBytes plain(quoted.size());
    std::size_t size = 0;
    for (std::size_t at = 0; at < quoted.size(); ++at) {
        char character = quoted[at];
        const char next = at + 1 < quoted.size() ? quoted[at + 1] : '\0';
        if (character == '\\' && next != '\0' && disputed.contains(next))
            return std::nullopt;
        if (character == '\\' && quote == '"' && (next == 'n' || next == 'r')) {
            character = next == 'n' ? '\n' : '\r';
            ++at;
        }
        plain.data()[size++] = static_cast<unsigned char>(character);
    }
    return core::SecretBytes::copyOf(plain.span().first(size));
}

/// True if the text contains `${…}`, which python-dotenv expands even in single quotes.
bool hasReference(std::string_view text)
{
    return text.find('}', text.find("${")) != std::string_view::npos;
}

/// Says how to write `text` so that it's accepted. Some texts can't be written in any quotes, such
/// as one with both a `$` and a single quote.
QString quotingAdvice(std::string_view text)
{
    const bool fitsSingleQuotes =
        !text.contains('\'') && !text.contains("\\\\") && !text.ends_with('\\');
    if (fitsSingleQuotes && !hasReference(text))
        return u"Put the exact value in single quotes."_s;
    return text.find_first_of("\"$`\\") == std::string_view::npos
               ? u"Put the exact value in double quotes."_s
               : u"Enter the value manually."_s;
}

/// True if the quote that seems to close a multiline value probably belongs to a later line, as in
/// `B="def"` after `A="abc`. `inner` is the text before that quote, and `behind` the rest of its
/// line.
bool isQuoteOfLaterLine(std::string_view inner, std::string_view behind, char quote)
{
    if (!inner.contains('\n') || behind.empty())
        return false;
    return behind.front() != '#' || (trimmed(inner).ends_with('=') && behind.contains(quote));
}

/// True if some lines end in a carriage return and others don't. Decoding removes them all, but
/// in such a file, some may belong to a value.
bool hasMixedLineEndings(std::string_view bytes)
{
    const auto returns = std::ranges::count(bytes, '\r');
    const auto feeds = std::ranges::count(bytes, '\n');
    return returns > 0 && feeds > 0 && returns != feeds;
}

class EnvReader
{
public:
    EnvReader(std::string_view text, bool hasMixedLineEndings)
        : m_text(text), m_hasMixedLineEndings(hasMixedLineEndings)
    {}

    EnvText read()
    {
        while (m_at < m_text.size())
            readLine();
        return std::move(m_result);
    }

private:
    void addProblem(const QString &what)
    {
        m_result.problems.append(u"Line %1: %2"_s.arg(m_line).arg(what));
    }

    /// Reports a key whose value can't be used. Also drops the key's earlier values, because the
    /// last line wins.
    void refuse(const QString &key, const QString &what, const QString &fileAdvice = {})
    {
        std::erase_if(m_result.values, [&](const auto &each) { return each.keyName == key; });
        addProblem(what);
        QString &problem = m_result.problems.last();
        QString fieldHint = problem;
        if (!fileAdvice.isEmpty()) {
            problem += u' ' + fileAdvice;
            fieldHint += u" Enter the value exactly as it should be stored."_s;
        }
        m_result.refused.push_back({.key = key, .problem = problem, .fieldHint = fieldHint});
    }

    void skipTo(std::size_t end)
    {
        m_nextLine +=
            static_cast<int>(std::count(m_text.begin() + static_cast<qsizetype>(m_at),
                                        m_text.begin() + static_cast<qsizetype>(end), '\n'));
        m_at = end;
    }

    [[nodiscard]] std::size_t lineEnd(std::size_t from) const
    {
        return std::min(m_text.find('\n', from), m_text.size());
    }

    void readLine()
    {
        m_line = m_nextLine;
        const std::size_t begin = m_at;
        const std::size_t end = lineEnd(begin);
        skipTo(std::min(end + 1, m_text.size()));
        const std::string_view whole = trimmed(m_text.substr(begin, end - begin));
        if (whole.empty() || whole.front() == '#')
            return;
        const std::string_view line = withoutExport(whole);
        const auto equals = line.find('=');
        if (equals == std::string_view::npos)
            return addProblem(u"Missing “=”."_s);
        const std::string_view name = trimmed(line.substr(0, equals));
        if (name.empty() || !std::all_of(name.begin(), name.end(), isKeyCharacter))
            return addProblem(u"The key name is not valid."_s);
        const QString key = QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
        const auto valueAt = static_cast<std::size_t>(line.data() - m_text.data()) + equals + 1;
        const std::string_view rest = m_text.substr(valueAt, end - valueAt);
        const std::string_view value = trimmed(rest);
        if (value.starts_with('"') || value.starts_with('\''))
            return readQuoted(key, static_cast<std::size_t>(value.data() - m_text.data()));
        readPlain(key, rest, whole, m_text.substr(0, begin == 0 ? 0 : begin - 1));
    }

    /// True if the next non-blank character is a quote. This matters because Node's dotenv accepts
    /// a quoted value that starts on a later line.
    [[nodiscard]] bool isQuoteNext() const
    {
        const auto next = m_text.find_first_not_of(" \t\v\f\n", m_at);
        return next != std::string_view::npos && std::string_view("'\"`").contains(m_text[next]);
    }

    /// Reads an unquoted value. `rest` is the part of `line` after the `=`, and `above` is all text
    /// up to the end of the previous line.
    void readPlain(const QString &key, std::string_view rest, std::string_view line,
                   std::string_view above)
    {
        const auto hash = rest.find('#');
        if (hash == 0 || (hash != std::string_view::npos && !blanks.contains(rest[hash - 1])))
            return refuse(key, u"The “#” could start a comment or be part of the value."_s,
                          quotingAdvice(trimmed(rest)));
        const std::string_view value = trimmed(rest.substr(0, hash));
        // In these cases, the “key” may be part of a secret, so it must not be listed among the
        // refused keys.
        if (value == "=" &&
            endsWithFullBase64Line(above.substr(0, above.find_last_not_of(blanks) + 1)))
            return addProblem(
                u"This looks like the end of a wrapped base64 value. Join it to the previous line, or quote the value if it really is “=”."_s);
        if (isBareBase64(line))
            return addProblem(
                u"This looks like a base64 value without a key. Write KEY=value, or quote the value if the line already starts with a key."_s);
        if (value.starts_with('`'))
            return refuse(key, u"Programs interpret backticks inconsistently."_s,
                          quotingAdvice(value));
        if (value.empty() && hash == std::string_view::npos && isQuoteNext())
            return refuse(key, u"The value seems to be on the next line."_s);
        if (codec::hasBlankEdge(value))
            return refuse(key, u"The value starts or ends with an invisible space."_s);
        if (value.contains('$'))
            return refuseDollar(key, value);
        add(key, core::SecretBytes::copyOf(value));
    }

    void readQuoted(const QString &key, std::size_t open)
    {
        const char quote = m_text[open];
        std::size_t close = open + 1;
        while (close < m_text.size() && m_text[close] != quote) {
            const bool isEscaped = m_text[close] == '\\' && close + 1 < m_text.size() &&
                                   (m_text[close + 1] == quote || m_text[close + 1] == '\\');
            close += isEscaped ? 2U : 1U;
        }
        if (close >= m_text.size())
            return refuse(key, u"The closing quote is missing."_s);
        const std::size_t end = lineEnd(close);
        const std::string_view inner = m_text.substr(open + 1, close - open - 1);
        const std::string_view behind = trimmed(m_text.substr(close + 1, end - close - 1));
        // Continue with the next line, so that the keys below aren't lost.
        if (isQuoteOfLaterLine(inner, behind, quote))
            return refuse(key, u"The closing quote is missing, or there is text after it."_s);
        if (end >= m_at)
            skipTo(std::min(end + 1, m_text.size()));
        if (!behind.empty() && behind.front() != '#')
            return refuse(key, u"There is text after the closing quote."_s);
        if (m_hasMixedLineEndings && inner.contains('\n'))
            return refuse(key,
                          u"The file mixes line endings, so the ones in this value are unclear."_s,
                          u"Enter the value manually."_s);
        if (quote == '"' && inner.contains('$'))
            return refuseDollar(key, inner);
        auto value = unescaped(inner, quote);
        if (!value)
            return refuse(key, u"Programs interpret backslashes inside these quotes "
                               u"inconsistently. Enter the value manually."_s);
        if (hasReference(inner))
            return refuseDollar(key, inner);
        add(key, std::move(*value));
    }

    /// Shells, Compose and godotenv expand `$NAME` outside single quotes, and each has its own
    /// escape for a literal `$`.
    void refuseDollar(const QString &key, std::string_view text)
    {
        refuse(key,
               hasReference(text) ? u"The value references another value with ${…}."_s
                                  : u"The “$” could start a variable or be part of the value."_s,
               quotingAdvice(text));
    }

    void add(const QString &key, core::SecretBytes value)
    {
        std::erase_if(m_result.refused, [&](const RefusedKey &each) { return each.key == key; });
        const auto same = std::find_if(m_result.values.begin(), m_result.values.end(),
                                       [&](const auto &each) { return each.keyName == key; });
        if (same != m_result.values.end())
            same->value = std::move(value);
        else
            m_result.values.push_back({.keyName = key, .value = std::move(value)});
    }

    std::string_view m_text;
    bool m_hasMixedLineEndings;
    std::size_t m_at = 0;
    /// Number of the line being parsed, and of the line at m_at.
    int m_line = 1;
    int m_nextLine = 1;
    EnvText m_result;
};

} // namespace

EnvText envTextFrom(std::string_view text)
{
    const auto read =
        codec::fileTextFrom(QByteArrayView(text.data(), static_cast<qsizetype>(text.size())));
    if (!read)
        return {.problems = {read.error().message}};
    return EnvReader(read->utf8.view(), hasMixedLineEndings(text)).read();
}

} // namespace sb::client
