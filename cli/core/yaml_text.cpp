#include "cli/core/yaml_text.h"

#include "shared/codec/file_text.h"
#include "shared/codec/json_fault.h"
#include "shared/codec/json_reader.h"
#include "shared/core/json_pointer.h"

#include <algorithm>
#include <stdexcept>
#include <yaml-cpp/yaml.h>

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr int maxValues = 100'000;
const std::string standardTag = "tag:yaml.org,2002:";

/// An error in a document that is well-formed YAML.
class Misfit : public std::runtime_error
{
public:
    Misfit(const YAML::Node &node, const std::string &what)
        : std::runtime_error("line " + std::to_string(node.Mark().line + 1) + ": " + what)
    {}
};

bool isWholeNumber(const QString &text)
{
    static const QRegularExpression number(u"^-?(0|[1-9][0-9]{0,17})$"_s);
    return number.match(text).hasMatch();
}

/// Converts an unquoted scalar. Numbers in other notations, such as 007, stay text, because names
/// can look like that. ConfigDocument converts them where it needs a number.
QJsonValue plainValue(const QString &text)
{
    static const QStringList nothing{u""_s, u"~"_s, u"null"_s, u"Null"_s, u"NULL"_s};
    static const QStringList yes{u"true"_s, u"True"_s, u"TRUE"_s};
    static const QStringList no{u"false"_s, u"False"_s, u"FALSE"_s};
    if (nothing.contains(text))
        return QJsonValue::Null;
    if (yes.contains(text) || no.contains(text))
        return yes.contains(text);
    if (isWholeNumber(text))
        return text.toLongLong();
    return text;
}

class NodeReader
{
public:
    /// Notes the line of the value at `pointer`, unless that of its key is known.
    QJsonValue read(const YAML::Node &node, const QString &pointer)
    {
        if (++m_values > maxValues)
            throw Misfit(node, "The file has more than 100,000 values.");
        if (m_depth >= codec::maxJsonDepth)
            throw Misfit(node, "There are more than 32 levels. An anchor may contain itself.");
        if (!m_lines.contains(pointer))
            m_lines.insert(pointer, lineOf(node));
        ++m_depth;
        const QJsonValue value = valueOf(node, pointer);
        --m_depth;
        return value;
    }

    [[nodiscard]] Lines takeLines() { return std::move(m_lines); }

private:
    static int lineOf(const YAML::Node &node) { return node.Mark().line + 1; }

    QJsonValue valueOf(const YAML::Node &node, const QString &pointer)
    {
        switch (node.Type()) {
        case YAML::NodeType::Scalar: {
            const QString text = codec::textFromUtf8(node.Scalar());
            return isText(node) ? QJsonValue(text) : plainValue(text);
        }
        case YAML::NodeType::Sequence: {
            QJsonArray array;
            for (const YAML::Node &element : node)
                array.append(
                    read(element, core::jsonPointer(pointer, QString::number(array.size()))));
            return array;
        }
        case YAML::NodeType::Map:
            return readMap(node, pointer);
        case YAML::NodeType::Null:
        case YAML::NodeType::Undefined:
            break;
        }
        return QJsonValue::Null;
    }

    /// Quoted scalars have the tag `!`, plain ones `?`. A custom tag needs the program that it was
    /// made for, so it is rejected.
    static bool isText(const YAML::Node &node)
    {
        const std::string &tag = node.Tag();
        static const std::vector<std::string> known{"str", "int", "bool", "null", "float"};
        const bool isKnown = std::any_of(known.begin(), known.end(), [&](const auto &name) {
            return tag == standardTag + name;
        });
        if (!isKnown && !tag.empty() && tag != "!" && tag != "?")
            throw Misfit(node, "Unknown tag “" + tag + "”. Remove it.");
        return tag == "!" || tag == standardTag + "str";
    }

    QJsonValue readMap(const YAML::Node &node, const QString &pointer)
    {
        QJsonObject object;
        QJsonObject merged;
        for (const auto &member : node) {
            if (!member.first.IsScalar())
                throw Misfit(member.first, "A key must be text.");
            const QString key = codec::textFromUtf8(member.first.Scalar());
            const QString place = core::jsonPointer(pointer, key);
            m_lines.insert(place, lineOf(member.first));
            if (key == "<<"_L1 && !isText(member.first)) {
                merge(read(member.second, place), member.second, merged);
                continue;
            }
            if (object.contains(key))
                throw Misfit(member.first, "“" + member.first.Scalar() + "” is here twice.");
            object.insert(key, read(member.second, place));
        }
        addMissing(object, merged);
        return object;
    }

    /// Reads `<<: *base` or `<<: [*first, *second]`. Adds members that the object itself does not
    /// have. The first source with a member wins.
    static void merge(const QJsonValue &value, const YAML::Node &source, QJsonObject &merged)
    {
        const QJsonArray bases = value.isArray() ? value.toArray() : QJsonArray{value};
        for (const QJsonValue &base : bases) {
            if (!base.isObject())
                throw Misfit(source, "<< needs an alias of an object with keys.");
            addMissing(merged, base.toObject());
        }
    }

    static void addMissing(QJsonObject &object, const QJsonObject &more)
    {
        for (auto member = more.begin(); member != more.end(); ++member) {
            if (!object.contains(member.key()))
                object.insert(member.key(), member.value());
        }
    }

    int m_values = 0;
    int m_depth = 0;
    Lines m_lines;
};

/// Explains common mistakes that the YAML parser reports unclearly. Returns an empty text for
/// others.
QString causeIn(const QByteArray &text, int line)
{
    const QByteArray start = text.trimmed();
    if (start.startsWith("```"))
        return u"Remove the ``` of Markdown."_s;
    if (start.startsWith("//") || start.startsWith("/*"))
        return u"Comments start with #."_s;
    // The parser may report the error one line too late.
    const QByteArrayList near = text.split('\n').mid(std::max(line - 1, 0), line > 0 ? 2 : 1);
    for (const QByteArray &each : near) {
        const qsizetype indent = each.size() - QByteArray(each + '.').trimmed().size() + 1;
        if (each.first(indent).contains('\t'))
            return u"A line of YAML must not start with a tab."_s;
        if (each.contains("\xc2\xa0"))
            return u"This line or the one before it has a no-break space."_s;
    }
    return {};
}

/// YAML's flow style also starts with a bracket, but rarely continues with one of these characters.
bool looksLikeJson(std::string_view text)
{
    const auto first = text.find_first_not_of(" \t\n");
    const auto second =
        first == std::string_view::npos ? first : text.find_first_not_of(" \t\n", first + 1);
    return second != std::string_view::npos &&
           std::string_view("\"{[]}").find(text[second]) != std::string_view::npos;
}

bool needsQuotes(const QString &text)
{
    static const QRegularExpression plain(u"^[A-Za-z][A-Za-z0-9_./@-]*( [A-Za-z0-9_./@-]+)*$"_s);
    static const QStringList words{u"null"_s, u"true"_s, u"false"_s, u"yes"_s, u"no"_s,
                                   u"on"_s,   u"off"_s,  u"y"_s,     u"n"_s};
    return !plain.match(text).hasMatch() || words.contains(text.toLower());
}

void write(YAML::Emitter &out, const QJsonValue &value)
{
    switch (value.type()) {
    case QJsonValue::Bool:
        out << value.toBool();
        break;
    case QJsonValue::Double:
        out << static_cast<long long>(value.toInteger());
        break;
    case QJsonValue::String:
        if (needsQuotes(value.toString()))
            out << YAML::DoubleQuoted;
        out << value.toString().toStdString();
        break;
    case QJsonValue::Array: {
        const QJsonArray array = value.toArray();
        if (array.isEmpty())
            out << YAML::Flow;
        out << YAML::BeginSeq;
        for (const QJsonValue &element : array)
            write(out, element);
        out << YAML::EndSeq;
        break;
    }
    case QJsonValue::Object: {
        const QJsonObject object = value.toObject();
        if (object.isEmpty())
            out << YAML::Flow;
        out << YAML::BeginMap;
        for (auto member = object.begin(); member != object.end(); ++member) {
            out << YAML::Key << member.key().toStdString() << YAML::Value;
            write(out, member.value());
        }
        out << YAML::EndMap;
        break;
    }
    case QJsonValue::Null:
    case QJsonValue::Undefined:
        out << YAML::Null;
        break;
    }
}

Result<FileContent> contentOfYaml(const QByteArray &text)
{
    try {
        const auto documents = YAML::LoadAll(text.toStdString());
        if (documents.empty())
            return failure(ErrorCode::InvalidValue, u"The file is empty."_s);
        if (documents.size() > 1)
            return failure(
                ErrorCode::InvalidValue,
                u"The file has %1 documents (---). Put each one into its own file."_s.arg(
                    documents.size()));
        NodeReader reader;
        QJsonValue value = reader.read(documents.front(), {});
        return FileContent{.value = std::move(value), .lines = reader.takeLines()};
    } catch (const YAML::Exception &error) {
        const QString cause = causeIn(text, error.mark.line);
        return failure(ErrorCode::InvalidValue,
                       u"line %1, column %2: %3"_s.arg(
                           QString::number(error.mark.line + 1),
                           QString::number(error.mark.column + 1),
                           cause.isEmpty() ? QString::fromStdString(error.msg) : cause));
    } catch (const Misfit &error) {
        return failure(ErrorCode::InvalidValue, QString::fromStdString(error.what()));
    }
}

} // namespace

Result<QJsonValue> jsonFromYaml(const QByteArray &text)
{
    auto content = contentOfYaml(text);
    return content ? Result<QJsonValue>(std::move(content->value)) : failure(content);
}

Result<FileContent> contentFrom(const QByteArray &bytes)
{
    const auto file = codec::fileTextFrom(bytes);
    if (!file)
        return failure(file);
    const std::string_view text = file->utf8.view();
    const QByteArray utf8(text.data(), static_cast<qsizetype>(text.size()));
    const auto begin = text.find_first_not_of(" \t\n");
    if (begin == std::string_view::npos || (text[begin] != '{' && text[begin] != '['))
        return contentOfYaml(utf8);
    if (const auto json = codec::JsonDocument::parse(utf8, maxValues); json)
        return FileContent{.value = json->root().toQJson(), .lines = linesOfJson(text)};
    auto yaml = contentOfYaml(utf8);
    const QString fault = yaml || !looksLikeJson(text) ? QString() : codec::validateJson(text);
    return fault.isEmpty() ? yaml : failure(ErrorCode::InvalidValue, fault);
}

QByteArray yamlFrom(const QJsonValue &value)
{
    YAML::Emitter out;
    out.SetIndent(2);
    write(out, value);
    return QByteArray(out.c_str(), static_cast<qsizetype>(out.size())) + '\n';
}

} // namespace sb::cli
