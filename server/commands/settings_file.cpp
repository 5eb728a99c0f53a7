#include "server/commands/settings_file.h"

#include "shared/codec/file_text.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <QFile>
#include <QRegularExpression>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// Characters that a backslash escapes within double quotes.
constexpr std::string_view specials = "\\\"$`";

/// Keeps a byte order mark, because systemd does.
QString textOf(const QByteArray &utf8)
{
    return codec::textFromUtf8({utf8.data(), static_cast<std::size_t>(utf8.size())});
}

bool isValidName(const QString &name)
{
    static const QRegularExpression form(u"\\A[A-Za-z_][A-Za-z0-9_]*\\z"_s);
    return form.match(name).hasMatch();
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
    /// Consumes one byte. Returns false for the line break that ends the value.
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
        if (!m_isPlain && byte != '\n' && !specials.contains(byte))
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
    /// Length of the value, without trailing whitespace. Whitespace is only included once more text
    /// follows it.
    qsizetype m_end = 0;
    char m_quote = '\0';
    bool m_isPlain = false;
    bool m_isEscaped = false;
};

struct Reading
{
    std::map<QString, QString> settings = {};
    /// The lines on which an assignment starts.
    std::vector<NamedLine> assignments = {};
    std::vector<qsizetype> openComments = {};
};

Reading readingOf(const QByteArray &content)
{
    Reading reading;
    qsizetype number = 1;
    qsizetype counted = 0;
    for (qsizetype at = 0; at < content.size(); ++at) {
        number +=
            std::count(content.begin() + std::exchange(counted, at), content.begin() + at, '\n');
        const qsizetype lineEnd = content.indexOf('\n', at);
        const QByteArray line = content.mid(at, lineEnd < 0 ? -1 : lineEnd - at);
        const qsizetype equals = line.indexOf('=');
        const QByteArray text = line.trimmed();
        if (text.startsWith('#') || text.startsWith(';')) {
            if (line.endsWith('\\'))
                reading.openComments.push_back(number);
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
        if (isValidName(textOf(name)))
            reading.settings.insert_or_assign(textOf(name), value.text());
        reading.assignments.push_back({.number = number, .name = textOf(name)});
    }
    return reading;
}

} // namespace

core::Result<QByteArray> readSettingsFile(const QString &path)
{
    QFile file(path);
    if (file.open(QIODevice::ReadOnly))
        return file.readAll();
    const QString message = u"Cannot read %1: %2."_s.arg(path, file.errorString());
    return core::failure(file.exists() ? ErrorCode::Unavailable : ErrorCode::NotFound, message);
}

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

std::vector<NamedLine> invalidNames(const QByteArray &content)
{
    std::vector<NamedLine> lines = readingOf(content).assignments;
    std::erase_if(lines, [](const NamedLine &line) { return isValidName(line.name); });
    return lines;
}

QStringList ineffectiveLineWarnings(const QByteArray &content, const QString &path)
{
    static const QRegularExpression firstWord(u"\\A\\s*([A-Za-z0-9_]+)"_s);
    std::map<qsizetype, QString> assigned;
    for (const NamedLine &line : readingOf(content).assignments)
        assigned.emplace(line.number, line.name);
    QStringList warnings;
    qsizetype number = 0;
    for (const QByteArray &line : content.split('\n')) {
        const auto assignment = assigned.find(++number);
        const QString name = firstWord.match(QString::fromLatin1(line)).captured(1).toUpper();
        if (isSetting(name) && (assignment == assigned.end() || assignment->second != name))
            warnings.append(
                u"Line %1 of %2 starts with a setting's name but doesn't set it. Write NAME=value "
                u"with the name in capitals, and check the lines above for an unclosed quote or a "
                u"trailing backslash."_s.arg(QString::number(number), path));
    }
    return warnings;
}

bool hasMalformedLines(const QByteArray &content)
{
    return !invalidNames(content).empty() || !ineffectiveLineWarnings(content, {}).isEmpty();
}

bool isSetting(const QString &name)
{
    return name.startsWith("SB_"_L1) || name.startsWith("API_"_L1) || name.startsWith("AWS_"_L1) ||
           name.startsWith("DATABASE_"_L1) || name == "LOG_LEVEL"_L1;
}

} // namespace sb::app
