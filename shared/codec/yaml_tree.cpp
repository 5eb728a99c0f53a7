#include "shared/codec/yaml_tree.h"

#include "shared/codec/json_scan.h"
#include "shared/core/json_pointer.h"
#include "shared/core/number_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <utility>

namespace sb::codec {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxYamlValues = 100'000;
/// The size that we count for each node in addition to its text.
constexpr qsizetype punctuationBytes = 4;
/// Pointers need their own limit, because a key is repeated in the pointer of every value below it,
/// and no other limit counts that.
constexpr qsizetype maxPointerLength = 128;

void addMissing(QJsonObject &object, const QJsonObject &more)
{
    for (auto member = more.begin(); member != more.end(); ++member) {
        if (!object.contains(member.key()))
            object.insert(member.key(), member.value());
    }
}

} // namespace

void YamlTree::addScalar(Start start, Node node)
{
    node.bytes = punctuationBytes + (node.text ? node.text->size() : 0);
    begin(start.line, node);
    end(start, std::move(node));
}

void YamlTree::addAlias(int line, std::size_t anchor)
{
    // The parser rejects unknown anchors, so if we don't have this one yet, the alias must be
    // inside the anchor's own node.
    const auto found = m_anchors.find(anchor);
    if (found == m_anchors.end())
        throw YamlMisfit(line, u"An anchor cannot refer to itself."_s);
    const auto &[node, key] = found->second;
    if (!key.isEmpty() && key != topLevelKey())
        m_file.aliasedKeys.insert(key);
    begin(line, node);
    end({.line = line}, node);
}

void YamlTree::open(Start start, QJsonValue::Type type)
{
    const Node empty{.bytes = punctuationBytes};
    m_open.push_back({.start = start,
                      .pointer = begin(start.line, empty),
                      .isObject = type == QJsonValue::Object,
                      .sums = empty});
}

void YamlTree::close()
{
    Container closed = std::move(m_open.back());
    m_open.pop_back();
    addMissing(closed.members, closed.merged);
    closed.sums.value = closed.isObject ? QJsonValue(closed.members) : QJsonValue(closed.elements);
    end(closed.start, std::move(closed.sums));
}

bool YamlTree::expectsKey() const
{
    return !m_open.empty() && m_open.back().isObject && !m_open.back().key;
}

QString YamlTree::topLevelKey() const
{
    if (m_open.empty())
        return {};
    const std::optional<Node> &key = m_open.front().key;
    return key ? key->text.value_or(QString()) : QString();
}

std::optional<QString> YamlTree::begin(int line, const Node &node)
{
    m_values += expectsKey() ? 0 : node.values;
    m_bytes += node.bytes;
    if (m_values > maxYamlValues)
        throw YamlMisfit(
            line, u"The file has more than 100,000 values, counting each use of an alias."_s);
    if (m_bytes > m_maxBytes)
        throw YamlMisfit(
            line, u"The file has more than %1 KiB of text, counting each use of an alias."_s.arg(
                      core::withCommas(m_maxBytes / 1024)));
    if (std::ssize(m_open) + node.levels > maxJsonDepth)
        throw YamlMisfit(line, u"The file is nested more than 32 levels deep."_s);
    if (expectsKey() && !node.text)
        throw YamlMisfit(line, u"A key is missing or is not a string. Check the brackets."_s);
    return expectsKey() ? std::nullopt : recordLine(line);
}

std::optional<QString> YamlTree::recordLine(int line)
{
    if (m_open.empty()) {
        m_file.lines.insert(QString(), line);
        return QString();
    }
    const Container &parent = m_open.back();
    const std::optional<QString> name =
        parent.key ? parent.key->text : QString::number(parent.elements.size());
    if (!parent.pointer || !name || parent.pointer->size() + name->size() > maxPointerLength)
        return std::nullopt;
    QString pointer = core::jsonPointer(*parent.pointer, *name);
    m_file.lines.insert(pointer, parent.key ? parent.keyLine : line);
    return pointer;
}

void YamlTree::end(Start start, Node node)
{
    if (start.anchor != 0)
        m_anchors.insert_or_assign(start.anchor,
                                   Anchor{.node = node, .topLevelKey = topLevelKey()});
    if (m_open.empty()) {
        m_file.value = node.value;
        return;
    }
    Container &parent = m_open.back();
    parent.sums.bytes += node.bytes;
    if (expectsKey())
        return takeKey(start.line, std::move(node));
    parent.sums.values += node.values;
    parent.sums.levels = std::max(parent.sums.levels, node.levels + 1);
    const std::optional<Node> key = std::exchange(parent.key, std::nullopt);
    if (!key)
        parent.elements.append(node.value);
    else if (key->merges)
        merge(start.line, node.value);
    else
        addMember(key->text.value(), node.value);
}

void YamlTree::takeKey(int line, Node key)
{
    // Text copied from web pages is often indented with non-breaking spaces. YAML treats them as
    // letters, so the key would end up at the wrong level.
    if (key.text && key.text->startsWith(QChar::Nbsp))
        throw YamlMisfit(line,
                         u"A key starts with a non-breaking space. Indent with regular spaces."_s);
    m_open.back().key = std::move(key);
    m_open.back().keyLine = line;
}

void YamlTree::addMember(const QString &name, const QJsonValue &value)
{
    Container &parent = m_open.back();
    if (parent.members.contains(name))
        throw YamlMisfit(parent.keyLine, u"%1 appears twice."_s.arg(core::quoted(name)));
    parent.members.insert(name, value);
}

/// Handles `<<: *base` and `<<: [*first, *second]`. If several sources have the same member, the
/// first one wins.
void YamlTree::merge(int line, const QJsonValue &value)
{
    for (const QJsonValue &base : value.isArray() ? value.toArray() : QJsonArray{value}) {
        if (!base.isObject())
            throw YamlMisfit(line, u"<< requires an alias of a mapping."_s);
        addMissing(m_open.back().merged, base.toObject());
    }
}

} // namespace sb::codec
