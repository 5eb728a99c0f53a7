#include "shared/codec/yaml_reader.h"

#include "shared/codec/file_text.h"
#include "shared/codec/json_fault.h"
#include "shared/codec/yaml_tree.h"

#include <algorithm>
#include <rapidjson/reader.h>
#include <sstream>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/yaml.h>

#include <QRegularExpression>

namespace sb::codec {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const std::string standardTag = "tag:yaml.org,2002:";
const QString strayComma = u"Unexpected comma outside brackets. Remove it."_s;

/// Converts an unquoted scalar. Only plain integers become numbers. Other notations, such as 007,
/// stay strings, because names can look like that.
QJsonValue plainValue(const QString &text)
{
    static const QStringList nothing{u""_s, u"~"_s, u"null"_s, u"Null"_s, u"NULL"_s};
    static const QStringList yes{u"true"_s, u"True"_s, u"TRUE"_s};
    static const QStringList no{u"false"_s, u"False"_s, u"FALSE"_s};
    static const QRegularExpression wholeNumber(u"^-?(0|[1-9][0-9]{0,17})$"_s);
    if (nothing.contains(text))
        return QJsonValue::Null;
    if (yes.contains(text) || no.contains(text))
        return yes.contains(text);
    if (wholeNumber.match(text).hasMatch())
        return text.toLongLong();
    return text;
}

/// True if `text` starts with a quote that is never closed. The parser accepts this if the file
/// ends with a line break, and treats the rest of the file as the value.
bool beginsOpenQuote(std::string_view text)
{
    if (!text.starts_with('"') && !text.starts_with('\''))
        return false;
    const std::string_view escape = text.front() == '"' ? "\\" : "''";
    for (std::size_t at = 1; at < text.size(); ++at) {
        if (text.substr(at).starts_with(escape))
            ++at;
        else if (text[at] == text.front())
            return false;
    }
    return true;
}

/// Handles yaml-cpp's parser events. We don't use its own node tree, because that has no limits.
class YamlEvents final : public YAML::EventHandler
{
public:
    YamlEvents(std::string_view text, YamlReading reading, YamlTree &tree)
        : m_text(text), m_reading(reading), m_tree(tree)
    {}

    void OnDocumentStart(const YAML::Mark &mark) override
    {
        const std::string_view rest = textAt(mark);
        // Before version 0.9, yaml-cpp never advances past such a comma, and would report empty
        // documents forever.
        if (rest.starts_with(','))
            throw YamlMisfit(mark.line + 1, strayComma);
        if (m_tree.hasContent())
            m_surplus.emplace(
                mark.line + 1,
                rest.starts_with("---")
                    ? u"A second document (---) starts here. A file can contain only one."_s
                    : u"This line does not line up with the ones above it. Check its indentation."_s);
    }

    void OnDocumentEnd() override {}

    void OnNull(const YAML::Mark &mark, YAML::anchor_t anchor) override
    {
        // Allow empty trailing documents, because many tools end a file with `---`. The limit stops
        // a parser that isn't advancing.
        constexpr int maxEmptyDocuments = 1000;
        if (!m_surplus || ++m_emptyDocuments > maxEmptyDocuments)
            m_tree.addScalar(startAt(mark, {}, anchor), {});
    }

    void OnAlias(const YAML::Mark &mark, YAML::anchor_t anchor) override
    {
        m_tree.addAlias(startAt(mark, {}, anchor).line, anchor);
    }

    /// Quoted scalars have the tag `!`, plain ones `?`.
    void OnScalar(const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor,
                  const std::string &value) override
    {
        const YamlTree::Start start = startAt(mark, tag, anchor);
        if (beginsOpenQuote(textAt(mark)))
            throw YamlMisfit(start.line, u"The closing quote is missing."_s);
        const QString text = textFromUtf8(value);
        const bool isText = tag == "!" || tag == standardTag + "str";
        m_tree.addScalar(
            start, {.value = isText || m_reading != YamlReading::Typed ? text : plainValue(text),
                    .text = text,
                    .merges = value == "<<" && !isText && m_reading != YamlReading::Literal});
    }

    void OnSequenceStart(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override
    {
        m_tree.open(startAt(mark, {}, anchor), QJsonValue::Array);
    }

    void OnMapStart(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override
    {
        m_tree.open(startAt(mark, {}, anchor), QJsonValue::Object);
    }

    void OnSequenceEnd() override { m_tree.close(); }

    void OnMapEnd() override { m_tree.close(); }

private:
    [[nodiscard]] std::string_view textAt(const YAML::Mark &mark) const
    {
        return m_text.substr(std::min(static_cast<std::size_t>(mark.pos), m_text.size()));
    }

    /// Returns whether the tag is supported. Custom tags aren't, because only the program that
    /// defines them knows their meaning.
    [[nodiscard]] bool accepts(const std::string &tag) const
    {
        static const std::vector<std::string> types{"str", "int", "bool", "null", "float"};
        if (tag.empty() || tag == "!" || tag == "?" || m_reading == YamlReading::Literal)
            return true;
        return tag.starts_with(standardTag) &&
               std::ranges::contains(types, tag.substr(standardTag.size()));
    }

    [[nodiscard]] YamlTree::Start startAt(const YAML::Mark &mark, const std::string &tag,
                                          YAML::anchor_t anchor)
    {
        if (m_surplus)
            throw YamlMisfit(*m_surplus);
        // What looks like a tag may be a password, so the message does not quote it.
        if (!accepts(tag))
            throw YamlMisfit(
                mark.line + 1,
                u"A word that starts with “!” is a tag. Remove it, or put the value in quotes."_s);
        return {.line = mark.line + 1, .anchor = anchor};
    }

    std::string_view m_text;
    YamlReading m_reading;
    YamlTree &m_tree;
    /// The error to raise if a document after the first one turns out to have content.
    std::optional<YamlMisfit> m_surplus;
    int m_emptyDocuments = 0;
};

/// Handles RapidJSON's parser events. We need a separate parser because yaml-cpp rejects some valid
/// JSON, such as a character written as two escapes.
class JsonEvents : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, JsonEvents>
{
public:
    JsonEvents(std::string_view text, const rapidjson::MemoryStream &position, YamlReading reading,
               YamlTree &tree)
        : m_text(text), m_position(position), m_reading(reading), m_tree(tree)
    {}

    bool Null()
    {
        m_tree.addScalar(start(), {});
        return true;
    }

    bool Bool(bool value) { return add(value ? u"true"_s : u"false"_s, value); }

    bool RawNumber(const char *utf8, rapidjson::SizeType size, bool)
    {
        const QString text = textFromUtf8({utf8, size});
        const QJsonValue whole = plainValue(text);
        return add(text, whole.isDouble() ? whole : QJsonValue(text.toDouble()));
    }

    /// The base class also calls this for a key.
    bool String(const char *utf8, rapidjson::SizeType size, bool)
    {
        const QString text = textFromUtf8({utf8, size});
        return add(text, text);
    }

    bool StartObject() { return open(QJsonValue::Object); }

    bool StartArray() { return open(QJsonValue::Array); }

    bool EndObject(rapidjson::SizeType) { return close(); }

    bool EndArray(rapidjson::SizeType) { return close(); }

private:
    bool add(const QString &text, const QJsonValue &typed)
    {
        m_tree.addScalar(start(),
                         {.value = m_reading == YamlReading::Typed ? typed : text, .text = text});
        return true;
    }

    bool open(QJsonValue::Type type)
    {
        m_tree.open(start(), type);
        return true;
    }

    bool close()
    {
        m_tree.close();
        return true;
    }

    /// Returns the line of the current value. The parser is at the value's end, but that's on the
    /// same line, because JSON values contain no line breaks.
    YamlTree::Start start()
    {
        const std::size_t offset = m_position.Tell();
        m_line += static_cast<int>(
            std::ranges::count(m_text.substr(m_counted, offset - m_counted), '\n'));
        m_counted = offset;
        return {.line = m_line};
    }

    std::string_view m_text;
    const rapidjson::MemoryStream &m_position;
    YamlReading m_reading;
    YamlTree &m_tree;
    std::size_t m_counted = 0;
    int m_line = 1;
};

/// Explains common mistakes that the parser reports unclearly.
QString yamlCauseIn(std::string_view utf8, const YAML::Exception &error)
{
    const QByteArray text(utf8.data(), std::ssize(utf8));
    const QByteArray start = text.trimmed();
    if (start.startsWith("```"))
        return u"Remove the Markdown code fence (```)."_s;
    if (start.startsWith("//") || start.startsWith("/*"))
        return u"Comments start with #."_s;
    if (error.msg == YAML::ErrorMsg::EOF_IN_SCALAR)
        return u"A closing quote is missing before this point."_s;
    if (error.mark.column == 0 && text.mid(error.mark.pos).startsWith(',') &&
        error.msg.starts_with("plain value"))
        return strayComma;
    // Check the previous line too, because the parser may report the error one line too late.
    const int line = error.mark.line;
    for (const QByteArray &each : text.split('\n').mid(std::max(line - 1, 0), line > 0 ? 2 : 1)) {
        const qsizetype indent = each.size() - QByteArray(each + '.').trimmed().size() + 1;
        if (each.first(indent).contains('\t'))
            return u"YAML lines must not start with a tab."_s;
        if (each.contains("\xc2\xa0"))
            return u"This line or the previous one contains a non-breaking space."_s;
    }
    // Drop everything after a colon, because that's where the parser quotes the file, which may
    // contain secrets.
    return u"This is not valid YAML: %1."_s.arg(
        QString::fromStdString(error.msg).section(u':', 0, 0));
}

Result<void> parseYaml(std::string_view utf8, YamlReading reading, YamlTree &tree)
{
    // Remove byte order marks at the start of any line, because concatenated files can have
    // several.
    const std::string text = QByteArray(utf8.data(), std::ssize(utf8))
                                 .prepend('\n')
                                 .replace("\n\xef\xbb\xbf", "\n")
                                 .mid(1)
                                 .toStdString();
    std::istringstream stream(text);
    YamlEvents events(text, reading, tree);
    try {
        YAML::Parser parser(stream);
        if (!parser.HandleNextDocument(events))
            return failure(ErrorCode::InvalidValue, u"The file is empty."_s);
        while (parser.HandleNextDocument(events)) {
        }
        return {};
    } catch (const YAML::Exception &error) {
        return failure(ErrorCode::InvalidValue,
                       u"line %1, column %2: %3"_s.arg(QString::number(error.mark.line + 1),
                                                       QString::number(error.mark.column + 1),
                                                       yamlCauseIn(text, error)));
    }
}

/// `utf8` must be valid JSON.
void parseJson(std::string_view utf8, YamlReading reading, YamlTree &tree)
{
    rapidjson::MemoryStream bytes(utf8.data(), utf8.size());
    JsonEvents events(utf8, bytes, reading, tree);
    rapidjson::Reader()
        .Parse<rapidjson::kParseNumbersAsStringsFlag | rapidjson::kParseIterativeFlag>(bytes,
                                                                                       events);
}

/// True if the text starts like JSON. YAML's flow style also starts with a bracket, but rarely
/// continues with a quote or another bracket.
bool looksLikeJson(std::string_view text)
{
    static const QRegularExpression start(uR"(\A\s*[{[]\s*["{}[\]])"_s);
    return start.match(textFromUtf8(text)).hasMatch();
}

} // namespace

Result<YamlFile> readYaml(QByteArrayView bytes, YamlReading reading, qsizetype maxBytes)
{
    const auto file = fileTextFrom(bytes);
    if (!file)
        return failure(file);
    const std::string_view text = file->utf8.view();
    const bool isLikeJson = looksLikeJson(text);
    const QString jsonFault = isLikeJson ? validateJson(text) : QString();
    YamlTree tree(maxBytes);
    try {
        if (isLikeJson && jsonFault.isEmpty())
            parseJson(text, reading, tree);
        else if (const auto parsed = parseYaml(text, reading, tree); !parsed)
            return isLikeJson ? failure(ErrorCode::InvalidValue, jsonFault) : failure(parsed);
    } catch (const YamlMisfit &misfit) {
        return failure(ErrorCode::InvalidValue, QString::fromUtf8(misfit.what()));
    }
    return tree.take();
}

int lineOf(const Lines &lines, QString pointer)
{
    while (!lines.contains(pointer) && !pointer.isEmpty())
        pointer.truncate(pointer.lastIndexOf(u'/'));
    return lines.value(pointer);
}

} // namespace sb::codec
