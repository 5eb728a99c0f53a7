#include "server/commands/settings_file.h"

#include "shared/codec/file_text.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <QRegularExpression>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

/// Characters that a backslash escapes within double quotes.
constexpr std::string_view specials = "\\\"$`";

/// Keeps a byte order mark, because systemd does.
QString textOf(const QByteArray &utf8)
{
    return codec::textFromUtf8({utf8.data(), static_cast<std::size_t>(utf8.size())});
}

bool isLineBreak(char byte)
{
    return byte == '\n' || byte == '\r';
}

/// Parses the value after the `=`, one byte at a time. Quotes are special only before the first
/// unquoted character, and more text may follow them. A quoted or escaped line break does not end
/// the value.
class Value
{
public:
    /// Returns false for the line break that ends the value.
    bool take(char byte)
    {
        if (std::exchange(m_isEscaped, false))
            takeEscaped(byte);
        else if (byte == '\\' && m_quote != '\'')
            m_isEscaped = true;
        else if (m_quote != '\0')
            takeQuoted(byte);
        else if (isLineBreak(byte))
            return false;
        else
            takePlain(byte);
        return true;
    }

    [[nodiscard]] QString text() const { return textOf(m_bytes.first(m_end)); }

private:
    void takeEscaped(char byte)
    {
        m_isPlain = m_quote == '\0';
        if (!m_isPlain && byte != '\n' && specials.find(byte) == std::string_view::npos)
            m_bytes += '\\';
        if (m_isPlain ? !isLineBreak(byte) : byte != '\n')
            m_bytes += byte;
        m_end = m_bytes.size();
    }

    void takeQuoted(char byte)
    {
        if (byte == m_quote)
            m_quote = '\0';
        else
            m_bytes += byte;
        m_end = m_bytes.size();
    }

    void takePlain(char byte)
    {
        const bool isBlank = byte == ' ' || byte == '\t';
        if (!m_isPlain && (byte == '"' || byte == '\'')) {
            m_quote = byte;
        } else if (m_isPlain || !isBlank) {
            m_isPlain = true;
            m_bytes += byte;
            if (!isBlank)
                m_end = m_bytes.size();
        }
    }

    QByteArray m_bytes;
    /// End of the value. Trailing blanks are only included when more text follows them.
    qsizetype m_end = 0;
    char m_quote = '\0';
    bool m_isPlain = false;
    bool m_isEscaped = false;
};

struct Reading
{
    std::map<QString, QString> settings = {};
    std::vector<qsizetype> openComments = {};
};

Reading readingOf(const QByteArray &content)
{
    Reading reading;
    for (qsizetype at = 0; at < content.size(); ++at) {
        const qsizetype lineEnd = content.indexOf('\n', at);
        const QByteArray line = content.mid(at, lineEnd < 0 ? -1 : lineEnd - at);
        const qsizetype equals = line.indexOf('=');
        const QByteArray text = line.trimmed();
        if (text.startsWith('#') || text.startsWith(';')) {
            if (line.endsWith('\\'))
                reading.openComments.push_back(content.first(at).count('\n') + 1);
            at += line.size();
            continue;
        }
        const QByteArray name = line.first(std::max<qsizetype>(equals, 0)).trimmed();
        if (name.isEmpty()) {
            at += line.size();
            continue;
        }
        Value value;
        at += equals + 1;
        while (at < content.size() && value.take(content[at]))
            ++at;
        reading.settings.insert_or_assign(textOf(name), value.text());
    }
    return reading;
}

} // namespace

QByteArray settingLine(const QString &name, const QString &value)
{
    QByteArray text = value.toUtf8();
    for (const char special : specials)
        text.replace(special, QByteArray(1, '\\') + special);
    return name.toUtf8() + "=\"" + text + "\"\n";
}

std::map<QString, QString> settingsIn(const QByteArray &content)
{
    return readingOf(content).settings;
}

std::vector<qsizetype> openComments(const QByteArray &content)
{
    return readingOf(content).openComments;
}

QStringList namesThatAreNone(const QByteArray &content)
{
    static const QRegularExpression form(u"\\A[A-Za-z_][A-Za-z0-9_]*\\z"_s);
    QStringList none;
    for (const auto &[name, value] : settingsIn(content)) {
        if (!form.match(name).hasMatch())
            none.append(name);
    }
    return none;
}

bool isSetting(const QString &name)
{
    return name.startsWith("SB_"_L1) || name.startsWith("API_"_L1) || name.startsWith("AWS_"_L1) ||
           name.startsWith("DATABASE_"_L1) || name == "LOG_LEVEL"_L1;
}

} // namespace sb::app
