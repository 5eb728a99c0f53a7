#include "cli/config/config_source.h"

#include "cli/config/config_grants.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::jsonPointer;

namespace {

/// Splits a parser error message into position and text.
ConfigFinding findingOf(const QString &file, const QString &message)
{
    static const QRegularExpression position(
        u"^line (?<line>\\d+)(, column (?<column>\\d+))?: (?<text>.*)$"_s,
        QRegularExpression::DotMatchesEverythingOption);
    const auto match = position.match(message);
    if (!match.hasMatch())
        return {.position = {.file = file}, .text = message};
    return {.position = {.file = file,
                         .line = match.captured(u"line"_s).toInt(),
                         .column = match.captured(u"column"_s).toInt()},
            .text = match.captured(u"text"_s)};
}

/// An object within an element of a section.
struct NamedPart
{
    StepObject object = StepObject::Role;
    QString name = {};
    /// JSON pointer relative to the element.
    QString pointer = {};
};

std::vector<NamedPart> partsOf(StepObject object, const QJsonObject &element)
{
    const QString name = element.value("name"_L1).toString();
    if (object == StepObject::Mapping)
        return {{object, mappingName(element)}};
    if (object == StepObject::Store)
        return {{object, storeName(element)}};
    std::vector<NamedPart> parts;
    if (object == StepObject::Grant || object == StepObject::GroupRole) {
        const QString holders = object == StepObject::Grant ? u"/users"_s : u"/groups"_s;
        for (const QJsonObject &grant : grantsIn(element))
            parts.push_back(
                {object, grantName(grant), jsonPointer(holders, QString::number(parts.size()))});
        return parts;
    }
    for (const QJsonValue &environment : element.value("environments"_L1).toArray())
        parts.push_back({StepObject::Environment, joined(name, environment["name"_L1].toString()),
                         jsonPointer(u"/environments"_s, QString::number(parts.size()))});
    parts.push_back({object, name});
    return parts;
}

} // namespace

QString FilePosition::text() const
{
    QString position = file;
    for (const int number : {line, column}) {
        if (number > 0)
            position += u':' + QString::number(number);
    }
    return position;
}

QString ConfigFinding::line() const
{
    QStringList parts;
    for (const QString &part : {position.text(), subject, text}) {
        if (!part.isEmpty())
            parts.append(part);
    }
    return parts.join(u": "_s);
}

QJsonObject ConfigFinding::json() const
{
    QJsonObject json{{u"message"_s, text}};
    if (!position.file.isEmpty())
        json.insert(u"file"_s, position.file);
    if (position.line > 0)
        json.insert(u"line"_s, position.line);
    if (!subject.isEmpty())
        json.insert(u"subject"_s, subject);
    return json;
}

QString subjectOf(StepObject object, const QString &name)
{
    return nounOf(object) + u' ' + core::quoted(shownName(object, name));
}

std::expected<ConfigSource, std::vector<ConfigFinding>>
ConfigSource::from(const std::vector<ConfigFile> &files)
{
    ConfigSource source;
    std::vector<ConfigFinding> errors;
    for (const ConfigFile &file : files) {
        auto content = codec::readYaml(file.content, codec::YamlReading::Typed);
        if (!content) {
            errors.push_back(findingOf(file.name, content.error().message));
            continue;
        }
        source.m_files.push_back({.name = file.name, .lines = std::move(content->lines)});
        const auto document = configFrom(content->value);
        if (document) {
            source.add(source.m_files.size() - 1, *document);
            continue;
        }
        for (const core::ErrorDetail &detail : document.error().details)
            errors.push_back({.position = source.positionOf(
                                  {.file = source.m_files.size() - 1, .pointer = detail.pointer}),
                              .text = detail.detail});
        if (document.error().details.empty())
            errors.push_back({.position = {.file = file.name}, .text = document.error().message});
    }
    for (ConfigFinding &repeated : source.findObjects())
        errors.push_back(std::move(repeated));
    if (!errors.empty())
        return std::unexpected(std::move(errors));
    return source;
}

void ConfigSource::add(std::size_t file, const ConfigDocument &document)
{
    for (const ConfigSection &section : configSections()) {
        const auto &added = document.*section.list;
        if (!added)
            continue;
        auto &all = m_document.*section.list;
        if (!all)
            all.emplace();
        for (qsizetype at = 0; at < added->size(); ++at) {
            all->append((*added)[at]);
            m_elements[section.name].push_back(
                {.file = file, .pointer = jsonPointer(u'/' + section.name, QString::number(at))});
        }
    }
}

void ConfigSource::rename(const ConfigDocument &renamed)
{
    m_document = renamed;
    // Ignore the duplicates that this finds. Renaming can only introduce one if a project was given
    // by both name and ID, or a store by both name and alias.
    (void)findObjects();
}

std::vector<ConfigFinding> ConfigSource::findObjects()
{
    std::vector<ConfigFinding> repeated;
    m_objects.clear();
    for (const ConfigSection &section : configSections()) {
        const QJsonArray elements = (m_document.*section.list).value_or(QJsonArray());
        for (qsizetype at = 0; at < elements.size(); ++at) {
            const Origin &element = m_elements.at(section.name)[static_cast<std::size_t>(at)];
            for (const NamedPart &part : partsOf(section.object, elements[at].toObject())) {
                const Origin origin{.file = element.file,
                                    .pointer = element.pointer + part.pointer};
                const auto [first, isNew] =
                    m_objects.emplace(std::pair(part.object, part.name), origin);
                // For compatibility, allow a mapping to be repeated within one file.
                if (isNew ||
                    (part.object == StepObject::Mapping && first->second.file == origin.file))
                    continue;
                repeated.push_back({.position = positionOf(origin),
                                    .subject = subjectOf(part.object, part.name),
                                    .text = u"This is already defined in %1."_s.arg(
                                        positionOf(first->second).text())});
            }
        }
    }
    return repeated;
}

FilePosition ConfigSource::positionOf(const Origin &origin) const
{
    const SourceFile &file = m_files[origin.file];
    return {.file = file.name, .line = codec::lineOf(file.lines, origin.pointer)};
}

FilePosition ConfigSource::positionOf(StepObject object, const QString &name,
                                      const QString &member) const
{
    const auto found = m_objects.find({object, name});
    if (found == m_objects.end())
        return {};
    return positionOf(
        Origin{.file = found->second.file, .pointer = found->second.pointer + member});
}

} // namespace sb::cli
