#include "shared/codec/json_schema.h"

#include "shared/codec/json_tree.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <stdexcept>

// Without this macro, valijson aborts on an invalid schema instead of throwing. We undefine it
// while including the rapidjson adapter, which would otherwise redefine RAPIDJSON_ASSERT, and that
// must be the same in all files.
#define VALIJSON_USE_EXCEPTIONS 1
#include <valijson/exceptions.hpp>
#undef VALIJSON_USE_EXCEPTIONS
#include <valijson/adapters/rapidjson_adapter.hpp>
#define VALIJSON_USE_EXCEPTIONS 1
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validation_results.hpp>
#include <valijson/validator.hpp>

#include <QSet>

namespace sb::codec {
using TreeAdapter = valijson::adapters::GenericRapidJsonAdapter<JsonTreeValue>;
} // namespace sb::codec

/// valijson only has traits for rapidjson's default types, but ours use an allocator that wipes
/// memory.
template <> struct valijson::adapters::AdapterTraits<sb::codec::TreeAdapter>
{
    using DocumentType = sb::codec::JsonTree;

    static std::string adapterName() { return "sb::codec::TreeAdapter"; }
};

namespace sb::codec {

using namespace Qt::StringLiterals;

namespace {

/// Converts a path of valijson, such as `<root>`, `["member"]`, `[3]`, to a JSON pointer.
QString pointerOf(const std::vector<std::string> &context)
{
    QString pointer;
    for (std::size_t at = 1; at < context.size(); ++at) {
        QString part = QString::fromStdString(context[at]);
        if (part.startsWith(u'[') && part.endsWith(u']'))
            part = part.mid(1).chopped(1);
        if (part.size() >= 2 && part.startsWith(u'"') && part.endsWith(u'"'))
            part = part.mid(1).chopped(1);
        pointer = core::jsonPointer(pointer, part);
    }
    return pointer;
}

bool isValid(const valijson::Schema &schema, const TreeAdapter &target,
             valijson::ValidationResults *results)
{
    // Use one validator per thread, because it caches regular expressions and isn't thread-safe.
    thread_local valijson::Validator validator(valijson::Validator::kStrongTypes);
    try {
        return validator.validate(schema, target, results);
    } catch (const std::runtime_error &fault) {
        // valijson throws if it finds an array or object where it expects a string with a `format`.
        if (results)
            results->pushError({}, fault.what());
        return false;
    }
}

} // namespace

struct JsonSchema::Compiled
{
    valijson::Schema schema;
};

JsonSchema::JsonSchema(const QByteArray &schemaJson) : m_compiled(std::make_unique<Compiled>())
{
    rapidjson::Document document;
    document.Parse(schemaJson.constData(), static_cast<std::size_t>(schemaJson.size()));
    if (document.HasParseError())
        throw std::invalid_argument("a schema is no JSON");
    try {
        valijson::SchemaParser(valijson::SchemaParser::kDraft7)
            .populateSchema(valijson::adapters::RapidJsonAdapter(document), m_compiled->schema);
    } catch (const std::exception &fault) {
        throw std::invalid_argument(std::string("a schema is none: ") + fault.what());
    }
}

JsonSchema::~JsonSchema() = default;

core::Result<void> JsonSchema::check(const JsonNode &node) const
{
    const TreeAdapter target(*static_cast<const JsonTreeValue *>(node.m_value));
    if (isValid(m_compiled->schema, target, nullptr))
        return {};
    valijson::ValidationResults results;
    static_cast<void>(isValid(m_compiled->schema, target, &results));
    core::Error error{.code = core::ErrorCode::InvalidField};
    QSet<QString> reported;
    for (const valijson::ValidationResults::Error &fault : results) {
        if (error.details.size() >= core::maxValidationErrors)
            break;
        const QString pointer = node.pointer() + pointerOf(fault.context);
        if (!reported.contains(pointer))
            error.details.push_back(
                {pointer, u"does not match the schema in /api/v1/openapi.json"_s});
        reported.insert(pointer);
    }
    return core::failure(std::move(error));
}

} // namespace sb::codec
