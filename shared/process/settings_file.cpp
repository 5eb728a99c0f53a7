#include "shared/process/settings_file.h"

#include "shared/codec/file_text.h"
#include "shared/core/nearest_word.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include <QFile>
#include <QRegularExpression>

namespace sb::process {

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
    /// Maps each line that starts an assignment to the text before its `=`.
    std::map<qsizetype, QString> assignments = {};
    /// The lines that are neither blank, a comment nor part of an assignment.
    std::set<qsizetype> strayLines = {};
    /// The comments that end with a backslash.
    std::set<qsizetype> openComments = {};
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
                reading.openComments.insert(number);
            at += line.size();
            continue;
        }
        const QByteArray name = line.first(std::max<qsizetype>(equals, 0)).trimmed();
        if (name.isEmpty()) {
            if (!text.isEmpty())
                reading.strayLines.insert(number);
            at += line.size();
            continue;
        }
        Value value;
        at += equals + 1;
        while (at < content.size() && value.take(content[at]))
            ++at;
        if (isValidName(textOf(name)))
            reading.settings.insert_or_assign(textOf(name), value.text());
        reading.assignments.emplace(number, textOf(name));
    }
    return reading;
}

/// Returns the setting that `name` was probably meant to be, or an empty string. Names with one of
/// our prefixes are left to SettingSource::unknownNames().
QString intendedSetting(const QString &name, const QStringList &known)
{
    // Other programs use these, and a login program may need them.
    static const QStringList foreign{u"AZURE_CLIENT_SECRET"_s, u"ENV"_s,
                                     u"GCP_PROJECT"_s,         u"VAULT_ADDR"_s,
                                     u"VAULT_NAMESPACE"_s,     u"VAULT_TOKEN"_s};
    if (isSetting(name) || known.contains(name) || foreign.contains(name))
        return {};
    const QString capitals = name.toUpper();
    if (QString prefixed = u"SB_"_s + capitals; known.contains(prefixed))
        return prefixed;
    for (const QString &setting : known) {
        if (isSetting(setting) && core::editDistance(capitals, setting) <= 1)
            return setting;
    }
    return {};
}

/// Returns what is wrong with one line of the file, or an empty string.
QString validateLine(const Reading &reading, qsizetype number, const QByteArray &line,
                     const QStringList &known)
{
    static const QRegularExpression firstWord(u"\\A\\s*([A-Za-z0-9_]+)"_s);
    if (reading.strayLines.contains(number))
        return u"is not a setting or a comment. Write NAME=value, or start the line with #."_s;
    const QString word = firstWord.match(QString::fromLatin1(line)).captured(1);
    const auto assignment = reading.assignments.find(number);
    if (assignment == reading.assignments.end())
        return isSetting(word) ? u"continues the value above it instead of setting a variable. "
                                 u"Check for an unclosed quote or a trailing backslash."_s
                               : QString();
    if (!isValidName(assignment->second))
        return u"has an invalid variable name. Write NAME=value without “export”. systemd logs "
               u"such lines, so if it has read a secret there, replace the secret."_s;
    if (isSetting(word.toUpper()) && !isSetting(word))
        return u"has a setting's name in lowercase. Write it in capitals."_s;
    if (const QString intended = intendedSetting(word, known); !intended.isEmpty())
        return u"does not set a recognized setting. Did you mean %1?"_s.arg(intended);
    if (reading.openComments.contains(number - 1))
        return u"follows a comment that ends with a backslash, so systemd before version 254 "
               u"ignores it. Remove the backslash."_s;
    return {};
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

QStringList settingsFileProblems(const QByteArray &content, const QString &path,
                                 const QStringList &known)
{
    if (content.contains('\0') || content.startsWith("\xef\xbb\xbf"))
        return {u"%1 is UTF-16 or starts with a byte order mark, which systemd cannot read. Save "
                u"it as UTF-8 without a byte order mark."_s.arg(path)};
    const Reading reading = readingOf(content);
    QStringList problems;
    qsizetype number = 0;
    for (const QByteArray &line : content.split('\n')) {
        if (const QString what = validateLine(reading, ++number, line, known); !what.isEmpty())
            problems.append(u"Line %1 of %2 %3"_s.arg(QString::number(number), path, what));
    }
    return problems;
}

QProcessEnvironment environmentIn(const QByteArray &content)
{
    QProcessEnvironment environment;
    for (const auto &[name, value] : settingsIn(content))
        environment.insert(name, value);
    return environment;
}

bool isSetting(const QString &name)
{
    return name.startsWith("SB_"_L1) || name.startsWith("API_"_L1) || name.startsWith("AWS_"_L1) ||
           name.startsWith("DATABASE_"_L1) || name == "LOG_LEVEL"_L1;
}

} // namespace sb::process
