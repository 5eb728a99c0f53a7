// Strict JSON parser. Rejects invalid UTF-8, duplicate names, lone surrogates, U+0000 in strings,
// more than 32 levels, and text after the end. The memory of a parsed document is wiped, because
// bodies can contain secret values.
#pragma once

#include "shared/codec/json_scan.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include <QByteArrayView>
#include <QJsonValue>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::codec {

class JsonNode;
class JsonSchema;

/// Owns a parsed document. Move-only.
class JsonDocument
{
public:
    /// Parses a document. Fails with InvalidJson and the error's position, without quoting the
    /// text. Empty input is an error.
    static core::Result<JsonDocument> parse(QByteArrayView utf8,
                                            qsizetype maxValues = maxJsonValues);
    /// Like `parse`, but the root must be an object.
    static core::Result<JsonDocument> parseObject(QByteArrayView utf8,
                                                  qsizetype maxValues = maxJsonValues);

    JsonDocument(JsonDocument &&) noexcept;
    JsonDocument &operator=(JsonDocument &&) noexcept;
    ~JsonDocument();

    /// Makes ObjectReader::finish check the root against `schema`, which must outlive the document.
    /// nullptr removes the check.
    void expect(const JsonSchema *schema) { m_schema = schema; }

    /// Valid as long as the document.
    [[nodiscard]] JsonNode root() const;

private:
    struct Tree;
    explicit JsonDocument(std::unique_ptr<Tree> tree);
    std::unique_ptr<Tree> m_tree;
    const JsonSchema *m_schema = nullptr;
};

/// A view of one value in a document.
class JsonNode
{
public:
    [[nodiscard]] bool isNull() const;
    [[nodiscard]] bool isObject() const;
    [[nodiscard]] bool isArray() const;
    [[nodiscard]] bool isString() const;
    [[nodiscard]] bool isBool() const;
    /// An integer within int64 without fraction or exponent.
    [[nodiscard]] bool isInteger() const;
    [[nodiscard]] QString toText() const;
    [[nodiscard]] core::SecretBytes toSecret() const;
    /// The bytes of a string node, valid as long as the document.
    [[nodiscard]] std::string_view utf8() const;
    [[nodiscard]] std::int64_t toInteger() const;
    [[nodiscard]] bool toBool() const;
    [[nodiscard]] std::vector<std::pair<QString, JsonNode>> members() const;
    /// Returns the members in the order that QJsonObject stores them. Filling a QJsonObject in any
    /// other order takes quadratic time.
    [[nodiscard]] std::vector<std::pair<QString, JsonNode>> sortedMembers() const;
    [[nodiscard]] std::vector<JsonNode> elements() const;
    [[nodiscard]] std::optional<JsonNode> member(QStringView name) const;
    /// Copies the node to Qt's JSON, which is not wiped. Never use it for secret values.
    [[nodiscard]] QJsonValue toQJson() const;

    /// Returns the node's JSON pointer (RFC 6901). It's built on demand, because storing it would
    /// copy a long member name into every value below that member.
    [[nodiscard]] QString pointer() const;

    /// Checks the node against the document's schema. Only the root has one.
    [[nodiscard]] core::Result<void> fitsSchema() const;

private:
    friend class JsonDocument;
    friend class JsonSchema;

    explicit JsonNode(const void *value, std::shared_ptr<const JsonNode> parent = nullptr,
                      std::ptrdiff_t index = 0)
        : m_value(value), m_parent(std::move(parent)), m_index(index)
    {}

    const void *m_value;
    std::shared_ptr<const JsonNode> m_parent;
    /// The node's position among its parent's members or elements.
    std::ptrdiff_t m_index;
    const JsonSchema *m_schema = nullptr;
};

/// Strict rejects unknown members, and is used for request bodies from users. Lenient ignores them,
/// and is used for bodies from agents and for responses. Both treat `null` as absent.
enum class Strictness { Strict, Lenient };

/// Reads members of an object by name and type. Collects all errors for `finish`.
class ObjectReader
{
public:
    explicit ObjectReader(const JsonNode &object, Strictness strictness = Strictness::Strict);

    /// If the member is absent or has another type, records an error and returns an empty string.
    QString requiredText(QStringView name);
    std::optional<QString> text(QStringView name);
    QUuid requiredUuid(QStringView name);
    std::optional<QUuid> uuid(QStringView name);
    std::int64_t requiredInteger(QStringView name);
    std::optional<std::int64_t> integer(QStringView name);
    std::optional<bool> boolean(QStringView name);
    bool requiredBoolean(QStringView name);
    std::optional<QStringList> textList(QStringView name);
    std::optional<core::Timestamp> time(QStringView name);
    /// Standard base64 with padding.
    std::optional<core::SecretBytes> base64(QStringView name);
    std::optional<core::SecretBytes> secret(QStringView name);
    std::optional<JsonNode> object(QStringView name);
    std::optional<JsonNode> array(QStringView name);
    /// True if the member exists and is not null.
    [[nodiscard]] bool has(QStringView name) const;
    /// Records an error if the member is absent.
    void require(QStringView name);
    /// Accepts and ignores members, e.g. read-only ones, so that a client can send back what it
    /// got.
    void ignore(std::initializer_list<QStringView> names);
    /// Records an error that the caller found.
    void fault(const QString &memberPointer, const QString &detail);
    [[nodiscard]] QString pointerTo(QStringView name) const;

    [[nodiscard]] Strictness strictness() const { return m_strictness; }

    /// Fails with InvalidField and one ErrorDetail per recorded error, including unknown members.
    /// If there are no errors, checks the document's schema. That check comes last because its
    /// errors are less specific.
    [[nodiscard]] core::Result<void> finish();

private:
    std::optional<JsonNode> take(QStringView name);
    std::optional<JsonNode> takeIf(QStringView name, bool (JsonNode::*isWanted)() const,
                                   const QString &errorMessage);
    template <typename T> T orMissing(QStringView name, const std::optional<T> &read);

    JsonNode m_object;
    Strictness m_strictness;
    QStringList m_known;
    /// Members that are accepted too, but aren't listed as valid choices in the error about an
    /// unknown member.
    QStringList m_ignored;
    std::vector<core::ErrorDetail> m_faults;
};

} // namespace sb::codec
