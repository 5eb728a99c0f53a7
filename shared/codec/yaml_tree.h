// Builds a file's value from parser events, enforcing all limits as the tree grows.
#pragma once

#include "shared/codec/yaml_reader.h"

#include <map>
#include <optional>
#include <stdexcept>
#include <vector>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::codec {

/// An error that the parser itself doesn't detect.
class YamlMisfit : public std::runtime_error
{
public:
    YamlMisfit(int line, const QString &what)
        : std::runtime_error("line " + std::to_string(line) + ": " + what.toStdString())
    {}
};

/// Receives keys and values in file order. Throws YamlMisfit.
class YamlTree
{
public:
    struct Start
    {
        int line = 0;
        /// The parser's number for the anchor, or 0 if there is none.
        std::size_t anchor = 0;
    };

    struct Node
    {
        QJsonValue value = {};
        /// Set for a scalar other than null.
        std::optional<QString> text = {};
        /// True if this node, when used as a key, is the `<<` merge key.
        bool merges = false;
        /// These three are totals for the node and everything inside it.
        qsizetype values = 1;
        qsizetype bytes = 0;
        int levels = 1;
    };

    explicit YamlTree(qsizetype maxBytes) : m_maxBytes(maxBytes) {}

    void addScalar(Start start, Node node);
    void addAlias(int line, std::size_t anchor);
    void open(Start start, QJsonValue::Type type);
    void close();

    /// False as long as every document so far has been empty.
    [[nodiscard]] bool hasContent() const { return !m_open.empty() || !m_file.value.isNull(); }

    [[nodiscard]] YamlFile take() { return std::move(m_file); }

private:
    struct Container
    {
        Start start = {};
        /// Unset if line numbers aren't recorded for the container's contents.
        std::optional<QString> pointer = {};
        bool isObject = false;
        QJsonArray elements = {};
        QJsonObject members = {};
        QJsonObject merged = {};
        /// The key whose value comes next.
        std::optional<Node> key = {};
        int keyLine = 0;
        Node sums = {};
    };

    struct Anchor
    {
        Node node = {};
        QString topLevelKey = {};
    };

    [[nodiscard]] bool expectsKey() const;
    /// Returns the top-level key whose value is being read, or an empty string.
    [[nodiscard]] QString topLevelKey() const;
    /// Checks the limits for a new node. Returns its JSON pointer if its line is recorded.
    std::optional<QString> begin(int line, const Node &node);
    std::optional<QString> recordLine(int line);
    void end(Start start, Node node);
    void takeKey(int line, Node key);
    void addMember(const QString &name, const QJsonValue &value);
    void merge(int line, const QJsonValue &value);

    qsizetype m_maxBytes;
    qsizetype m_values = 0;
    qsizetype m_bytes = 0;
    std::vector<Container> m_open;
    std::map<std::size_t, Anchor> m_anchors;
    YamlFile m_file;
};

} // namespace sb::codec
